; made from f891626e2e13df8c9a25fd05be45c0983f55a0e007a77efbca412618f6143067
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %2, 1
  %10 = add nsw i64 %8, %9
  %11 = add nsw i64 %10, 8
  %12 = inttoptr i64 %10 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = lshr i32 %13, 1
  %15 = zext nneg i32 %14 to i64
  %16 = icmp ult i32 %13, 258
  br i1 %16, label %17, label %39
17:
  %18 = trunc i64 %3 to i32
  %19 = insertelement <8 x i32> poison, i32 %18, i64 0
  %20 = shufflevector <8 x i32> %19, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %21
21:
  %22 = phi i64 [ %35, %34 ], [ 0, %17 ]
  %23 = shl nsw i64 %22, 2
  %24 = add nsw i64 %23, %11
  %25 = inttoptr i64 %24 to ptr
  %26 = load <8 x i32>, ptr %25, align 4
  %27 = icmp eq <8 x i32> %26, %20
  %28 = bitcast <8 x i1> %27 to i8
  %29 = icmp eq i8 %28, 0
  br i1 %29, label %34, label %30
30:
  %31 = tail call i8 @llvm.cttz.i8(i8 %28, i1 true)
  %32 = zext nneg i8 %31 to i64
  %33 = or disjoint i64 %22, %32
  br label %71
34:
  %35 = add nuw nsw i64 %22, 8
  %36 = icmp samesign ult i64 %35, %15
  br i1 %36, label %21, label %71
37:
  %38 = phi i64 [ %74, %71 ], [ -1, %70 ], [ %61, %63 ]
  store i64 %38, ptr %0, align 8
  ret void
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = icmp eq i32 %14, 0
  br i1 %43, label %60, label %44
44:
  %45 = phi i64 [ %58, %44 ], [ 0, %39 ]
  %46 = phi i64 [ %57, %44 ], [ %15, %39 ]
  %47 = add nsw i64 %46, %45
  %48 = ashr i64 %47, 1
  %49 = shl i64 %48, 2
  %50 = add i64 %49, %11
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %53, i64 %3)
  %54 = load i64, ptr %5, align 8
  %55 = icmp slt i64 %54, 0
  %56 = add nsw i64 %48, 1
  %57 = select i1 %55, i64 %46, i64 %48
  %58 = select i1 %55, i64 %56, i64 %45
  %59 = icmp slt i64 %58, %57
  br i1 %59, label %44, label %60
60:
  %61 = phi i64 [ 0, %39 ], [ %58, %44 ]
  store i64 %42, ptr %41, align 8
  %62 = icmp slt i64 %61, %15
  br i1 %62, label %63, label %70
63:
  %64 = shl i64 %61, 2
  %65 = add i64 %64, %11
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = zext i32 %67 to i64
  %69 = icmp eq i64 %3, %68
  br i1 %69, label %37, label %70
70:
  br label %37
71:
  %72 = phi i64 [ %33, %30 ], [ %35, %34 ]
  %73 = icmp slt i64 %72, %15
  %74 = select i1 %73, i64 %72, i64 -1
  br label %37
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = icmp eq i64 %3, 0
  br i1 %7, label %24, label %8
8:
  %9 = phi i64 [ %22, %8 ], [ 0, %5 ]
  %10 = phi i64 [ %21, %8 ], [ %3, %5 ]
  %11 = add nsw i64 %10, %9
  %12 = ashr i64 %11, 1
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = zext i32 %16 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %17, i64 %4)
  %18 = load i64, ptr %6, align 8
  %19 = icmp slt i64 %18, 0
  %20 = add nsw i64 %12, 1
  %21 = select i1 %19, i64 %10, i64 %12
  %22 = select i1 %19, i64 %20, i64 %9
  %23 = icmp slt i64 %22, %21
  br i1 %23, label %8, label %24
24:
  %25 = phi i64 [ 0, %5 ], [ %22, %8 ]
  store i64 %25, ptr %0, align 8
  ret void
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp eq i64 %2, %3
  br i1 %5, label %85, label %6
6:
  %7 = add i64 %1, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  br label %11
11:
  %12 = phi i64 [ %2, %6 ], [ %328, %324 ]
  %13 = phi i64 [ %3, %6 ], [ %327, %324 ]
  %14 = and i64 %12, 1
  %15 = and i64 %14, %13
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %23, label %17
17:
  %18 = shl i64 %12, 32
  %19 = ashr i64 %18, 33
  %20 = shl i64 %13, 32
  %21 = ashr i64 %20, 33
  %22 = sub nsw i64 %19, %21
  br label %85
23:
  %24 = icmp ne i64 %14, 0
  %25 = and i64 %12, 255
  %26 = icmp eq i64 %25, 10
  %27 = or i1 %24, %26
  %28 = and i64 %12, 2
  %29 = icmp eq i64 %28, 0
  %30 = select i1 %29, i64 4, i64 255
  %31 = and i64 %30, %12
  %32 = select i1 %27, i64 1, i64 %31
  %33 = and i64 %13, 1
  %34 = icmp ne i64 %33, 0
  %35 = and i64 %13, 255
  %36 = icmp eq i64 %35, 10
  %37 = or i1 %34, %36
  %38 = and i64 %13, 2
  %39 = icmp eq i64 %38, 0
  %40 = select i1 %39, i64 4, i64 255
  %41 = and i64 %40, %13
  %42 = select i1 %37, i64 1, i64 %41
  %43 = icmp ne i64 %32, %42
  %44 = icmp eq i64 %32, 1
  %45 = or i1 %44, %43
  br i1 %45, label %46, label %84
46:
  %47 = icmp eq i64 %32, %42
  %48 = icmp eq i64 %32, 14
  %49 = or i1 %48, %47
  %50 = icmp eq i64 %42, 14
  %51 = or i1 %50, %49
  br i1 %51, label %55, label %52
52:
  %53 = load i64, ptr %8, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %8, align 8
  br label %55
55:
  br i1 %44, label %240, label %56
56:
  %57 = icmp samesign ult i64 %32, 7
  br i1 %57, label %237, label %240
58:
  br i1 %44, label %254, label %59
59:
  %60 = icmp samesign ult i64 %32, 7
  br i1 %60, label %251, label %254
61:
  br i1 %44, label %62, label %84
62:
  br i1 %24, label %63, label %66
63:
  %64 = shl i64 %12, 32
  %65 = ashr i64 %64, 33
  br label %264
66:
  %67 = ashr i64 %12, 32
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %264
69:
  %70 = load i64, ptr %10, align 8
  %71 = add i64 %70, 200
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = lshr i64 %12, 8
  %75 = xor i64 %74, -1
  %76 = shl nsw i64 %75, 3
  %77 = add i64 %73, %76
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add nsw i64 %79, 40
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = sext i32 %82 to i64
  br label %264
84:
  br i1 %29, label %89, label %87
85:
  %86 = phi i64 [ %292, %290 ], [ %289, %287 ], [ %263, %261 ], [ %22, %17 ], [ %88, %87 ], [ %236, %235 ], [ 0, %4 ], [ 0, %315 ], [ 0, %224 ]
  store i64 %86, ptr %0, align 8
  ret void
87:
  %88 = sub nsw i64 %12, %13
  br label %85
89:
  %90 = icmp eq i64 %32, 4
  %91 = load i64, ptr %10, align 8
  %92 = shl nsw i64 %12, 1
  br i1 %90, label %95, label %93
93:
  %94 = shl nsw i64 %13, 1
  br label %209
95:
  %96 = add i64 %91, 4
  %97 = add i64 %96, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = shl nsw i64 %13, 1
  %101 = add i64 %96, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i32, ptr %102, align 4
  %104 = icmp eq i32 %99, %103
  br i1 %104, label %209, label %105
105:
  %106 = add nsw i64 %91, %92
  %107 = add i64 %106, 4
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  %110 = zext i32 %109 to i64
  %111 = shl nuw nsw i64 %110, 1
  %112 = add nsw i64 %111, %91
  %113 = add i64 %112, 4
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = add nsw i64 %91, %100
  %117 = add i64 %116, 4
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = shl nuw nsw i64 %120, 1
  %122 = add nsw i64 %121, %91
  %123 = add i64 %122, 4
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = icmp eq i32 %125, 6
  %127 = icmp eq i32 %115, 6
  %128 = and i1 %127, %126
  br i1 %128, label %209, label %129
129:
  %130 = inttoptr i64 %122 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = icmp ult i32 %131, 2
  br i1 %132, label %167, label %133
133:
  %134 = and i64 %12, 5
  %135 = icmp eq i64 %134, 4
  br i1 %135, label %136, label %150
136:
  %137 = inttoptr i64 %106 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = and i32 %138, 1
  %140 = icmp eq i32 %139, 0
  br i1 %140, label %150, label %141
141:
  %142 = xor i32 %138, %131
  %143 = icmp ult i32 %142, 2
  br i1 %143, label %144, label %167
144:
  %145 = add nsw i64 %122, 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 1
  %149 = icmp eq i32 %148, 0
  br i1 %149, label %205, label %167
150:
  %151 = add nsw i64 %112, 8
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = zext i32 %153 to i64
  %155 = and i64 %154, 1
  %156 = icmp ne i64 %155, 0
  %157 = and i64 %154, 255
  %158 = icmp eq i64 %157, 10
  %159 = or i1 %156, %158
  br i1 %159, label %167, label %160
160:
  %161 = and i64 %154, 2
  %162 = icmp eq i64 %161, 0
  %163 = select i1 %162, i64 4, i64 254
  %164 = and i64 %163, %154
  %165 = icmp ne i64 %164, 6
  %166 = or i1 %165, %126
  br i1 %166, label %167, label %205
167:
  %168 = inttoptr i64 %112 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = icmp ult i32 %169, 2
  br i1 %170, label %209, label %171
171:
  %172 = and i64 %13, 7
  %173 = icmp eq i64 %172, 4
  br i1 %173, label %174, label %188
174:
  %175 = inttoptr i64 %116 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = and i32 %176, 1
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %188, label %179
179:
  %180 = xor i32 %176, %169
  %181 = icmp ult i32 %180, 2
  br i1 %181, label %182, label %209
182:
  %183 = add nsw i64 %112, 8
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = and i32 %185, 1
  %187 = icmp eq i32 %186, 0
  br i1 %187, label %205, label %209
188:
  %189 = add nsw i64 %122, 8
  %190 = inttoptr i64 %189 to ptr
  %191 = load i32, ptr %190, align 4
  %192 = zext i32 %191 to i64
  %193 = and i64 %192, 1
  %194 = icmp ne i64 %193, 0
  %195 = and i64 %192, 255
  %196 = icmp eq i64 %195, 10
  %197 = or i1 %194, %196
  br i1 %197, label %209, label %198
198:
  %199 = and i64 %192, 2
  %200 = icmp eq i64 %199, 0
  %201 = select i1 %200, i64 4, i64 254
  %202 = and i64 %201, %192
  %203 = icmp ne i64 %202, 6
  %204 = or i1 %203, %127
  br i1 %204, label %209, label %205
205:
  %206 = load i64, ptr %8, align 8
  %207 = or i64 %206, 1
  store i64 %207, ptr %8, align 8
  %208 = load i64, ptr %10, align 8
  br label %209
209:
  %210 = phi i64 [ %94, %93 ], [ %100, %188 ], [ %100, %198 ], [ %100, %167 ], [ %100, %179 ], [ %100, %105 ], [ %100, %205 ], [ %100, %182 ], [ %100, %95 ]
  %211 = phi i64 [ %91, %93 ], [ %91, %188 ], [ %91, %198 ], [ %91, %167 ], [ %91, %179 ], [ %91, %105 ], [ %208, %205 ], [ %91, %182 ], [ %91, %95 ]
  %212 = phi i1 [ false, %93 ], [ true, %188 ], [ true, %198 ], [ true, %167 ], [ true, %179 ], [ true, %105 ], [ true, %205 ], [ true, %182 ], [ false, %95 ]
  %213 = add nsw i64 %211, %92
  %214 = inttoptr i64 %213 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = lshr i32 %215, 1
  %217 = zext nneg i32 %216 to i64
  %218 = add nsw i64 %211, %210
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = lshr i32 %220, 1
  %222 = icmp eq i32 %216, %221
  br i1 %222, label %223, label %290
223:
  br i1 %212, label %224, label %232
224:
  %225 = add i64 %213, 4
  %226 = inttoptr i64 %225 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = add i64 %218, 4
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = icmp eq i32 %227, %230
  br i1 %231, label %85, label %324
232:
  %233 = add nsw i64 %213, 8
  %234 = add nsw i64 %218, 8
  br label %293
235:
  %236 = sub nsw i64 %12, %13
  br label %85
237:
  %238 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %239 = load i64, ptr %238, align 8
  br label %240
240:
  %241 = phi i64 [ %239, %237 ], [ 2, %55 ], [ 0, %56 ]
  %242 = icmp eq i64 %42, 1
  br i1 %242, label %248, label %243
243:
  %244 = icmp samesign ult i64 %42, 7
  br i1 %244, label %245, label %248
245:
  %246 = getelementptr inbounds nuw i64, ptr @0, i64 %42
  %247 = load i64, ptr %246, align 8
  br label %248
248:
  %249 = phi i64 [ %247, %245 ], [ 2, %240 ], [ 0, %243 ]
  %250 = icmp eq i64 %241, %249
  br i1 %250, label %61, label %58
251:
  %252 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %253 = load i64, ptr %252, align 8
  br label %254
254:
  %255 = phi i64 [ %253, %251 ], [ 2, %58 ], [ 0, %59 ]
  br i1 %242, label %261, label %256
256:
  %257 = icmp samesign ult i64 %42, 7
  br i1 %257, label %258, label %261
258:
  %259 = getelementptr inbounds nuw i64, ptr @1, i64 %42
  %260 = load i64, ptr %259, align 8
  br label %261
261:
  %262 = phi i64 [ %260, %258 ], [ -2, %254 ], [ 0, %256 ]
  %263 = add nsw i64 %262, %255
  br label %85
264:
  %265 = phi i64 [ %65, %63 ], [ %83, %69 ], [ %67, %66 ]
  br i1 %34, label %266, label %269
266:
  %267 = shl i64 %13, 32
  %268 = ashr i64 %267, 33
  br label %287
269:
  %270 = ashr i64 %13, 32
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %287
272:
  %273 = load i64, ptr %10, align 8
  %274 = add i64 %273, 200
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = lshr i64 %13, 8
  %278 = xor i64 %277, -1
  %279 = shl nsw i64 %278, 3
  %280 = add i64 %276, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add nsw i64 %282, 40
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = sext i32 %285 to i64
  br label %287
287:
  %288 = phi i64 [ %268, %266 ], [ %286, %272 ], [ %270, %269 ]
  %289 = sub nsw i64 %265, %288
  br label %85
290:
  %291 = zext nneg i32 %221 to i64
  %292 = sub nsw i64 %217, %291
  br label %85
293:
  %294 = phi i64 [ 0, %232 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %233
  %297 = add nsw i64 %295, %234
  %298 = inttoptr i64 %296 to ptr
  %299 = load <8 x i32>, ptr %298, align 4
  %300 = inttoptr i64 %297 to ptr
  %301 = load <8 x i32>, ptr %300, align 4
  %302 = icmp ne <8 x i32> %299, %301
  %303 = bitcast <8 x i1> %302 to i8
  %304 = icmp eq i8 %303, 0
  br i1 %304, label %309, label %305
305:
  %306 = tail call i8 @llvm.cttz.i8(i8 %303, i1 true)
  %307 = zext nneg i8 %306 to i64
  %308 = or disjoint i64 %294, %307
  br label %312
309:
  %310 = add nuw nsw i64 %294, 8
  %311 = icmp samesign ult i64 %310, %217
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %217
  br i1 %314, label %315, label %235
315:
  %316 = shl i64 %313, 2
  %317 = add i64 %316, %233
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = add i64 %316, %234
  %321 = inttoptr i64 %320 to ptr
  %322 = load i32, ptr %321, align 4
  %323 = icmp eq i32 %319, %322
  br i1 %323, label %85, label %324
324:
  %325 = phi i32 [ %319, %315 ], [ %227, %224 ]
  %326 = phi i32 [ %322, %315 ], [ %230, %224 ]
  %327 = zext i32 %326 to i64
  %328 = zext i32 %325 to i64
  br label %11
}
define i64 @search(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @2(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @check_pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %1, i64 %2)
  ret i64 0
}
define noundef i64 @check_absent(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = shl nsw i64 %1, 1
  %9 = load i64, ptr %7, align 8
  %10 = add nsw i64 %9, %8
  %11 = add nsw i64 %10, 8
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = zext i32 %13 to i64
  %15 = and i64 %14, 3
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %17, label %30
17:
  %18 = shl nsw i64 %2, 1
  %19 = add nsw i64 %9, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = shl nuw nsw i64 %14, 1
  %24 = add nsw i64 %23, %9
  %25 = inttoptr i64 %24 to ptr
  %26 = load i32, ptr %25, align 4
  %27 = lshr i32 %26, 1
  %28 = icmp samesign ult i32 %22, %27
  br i1 %28, label %29, label %30
29:
  call fastcc void @4(ptr %5, i64 %0, i64 %14, i64 %2)
  br label %82
30:
  %31 = add i64 %10, 4
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = zext i32 %33 to i64
  %35 = and i64 %2, 1
  %36 = icmp ne i64 %35, 0
  %37 = and i64 %2, 255
  %38 = icmp eq i64 %37, 10
  %39 = or i1 %36, %38
  %40 = and i64 %2, 2
  %41 = icmp eq i64 %40, 0
  %42 = select i1 %41, i64 4, i64 255
  %43 = and i64 %42, %2
  %44 = select i1 %39, i64 1, i64 %43
  %45 = icmp eq i64 %44, %34
  %46 = icmp eq i32 %33, 14
  %47 = or i1 %46, %45
  %48 = icmp eq i64 %44, 14
  %49 = or i1 %48, %47
  br i1 %49, label %55, label %50
50:
  %51 = add i64 %0, 40
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %52, align 8
  br label %82
55:
  %56 = and i64 %2, 3
  %57 = icmp eq i64 %56, 0
  br i1 %57, label %58, label %82
58:
  %59 = inttoptr i64 %10 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = lshr i32 %60, 1
  %62 = icmp eq i32 %61, 0
  br i1 %62, label %81, label %63
63:
  %64 = zext nneg i32 %61 to i64
  br label %65
65:
  %66 = phi i64 [ %79, %65 ], [ 0, %63 ]
  %67 = phi i64 [ %78, %65 ], [ %64, %63 ]
  %68 = add nsw i64 %67, %66
  %69 = ashr i64 %68, 1
  %70 = shl i64 %69, 2
  %71 = add i64 %70, %11
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %74, i64 %2)
  %75 = load i64, ptr %4, align 8
  %76 = icmp slt i64 %75, 0
  %77 = add nsw i64 %69, 1
  %78 = select i1 %76, i64 %67, i64 %69
  %79 = select i1 %76, i64 %77, i64 %66
  %80 = icmp slt i64 %79, %78
  br i1 %80, label %65, label %81
81:
  br label %82
82:
  %83 = add i64 %0, 40
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %87, label %102
87:
  %88 = add nsw i64 %0, 35914240
  %89 = shl i64 %2, 32
  %90 = or i64 %89, %1
  %91 = xor i64 %90, -7046029254386353131
  %92 = zext i64 %91 to i128
  %93 = mul nuw i128 %92, 15485907386658061781
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %96, 32752
  %98 = add nsw i64 %88, %97
  %99 = inttoptr i64 %98 to ptr
  store i64 %90, ptr %99, align 8
  %100 = add i64 %98, 8
  %101 = inttoptr i64 %100 to ptr
  store i64 1108101562438, ptr %101, align 8
  br label %102
102:
  ret i64 0
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %18, label %16
16:
  %17 = phi i64 [ %280, %460 ], [ 0, %4 ], [ 0, %279 ]
  store i64 %17, ptr %0, align 8
  ret void
18:
  %19 = add i64 %1, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %1, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = shl nuw nsw i64 %2, 1
  %26 = add nsw i64 %24, %25
  %27 = add nsw i64 %26, 8
  %28 = inttoptr i64 %26 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = lshr i32 %29, 1
  %31 = zext nneg i32 %30 to i64
  %32 = and i64 %2, 7
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %140
34:
  %35 = icmp eq i32 %30, 0
  br i1 %35, label %117, label %36
36:
  %37 = shl nuw nsw i64 %3, 1
  %38 = add nsw i64 %1, 35947008
  %39 = xor i64 %3, -2960836687051489901
  %40 = zext i64 %39 to i128
  %41 = shl nuw i64 %3, 32
  br label %283
42:
  %43 = and i64 %291, 1
  %44 = icmp ne i64 %43, 0
  %45 = and i64 %291, 254
  %46 = icmp samesign ult i64 %45, 14
  %47 = select i1 %44, i1 true, i1 %46
  br i1 %47, label %110, label %48
48:
  %49 = load i64, ptr %23, align 8
  %50 = add nsw i64 %49, %37
  %51 = add i64 %50, 4
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = shl nuw nsw i64 %54, 1
  %56 = add nsw i64 %55, %49
  %57 = add nsw i64 %56, 8
  %58 = inttoptr i64 %56 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = lshr i32 %59, 1
  %61 = zext nneg i32 %60 to i64
  %62 = insertelement <8 x i32> poison, i32 %290, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %88
64:
  %65 = add nsw i64 %50, 8
  %66 = shl i64 %105, 2
  %67 = add i64 %65, %66
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  br label %294
71:
  %72 = xor i64 %291, -7046029254386353131
  %73 = zext i64 %72 to i128
  %74 = mul nuw i128 %73, %40
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = and i64 %77, 524272
  %79 = add nsw i64 %38, %78
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = or disjoint i64 %41, %291
  %83 = icmp eq i64 %81, %82
  br i1 %83, label %84, label %107
84:
  %85 = add i64 %79, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  br label %294
88:
  %89 = phi i64 [ 0, %48 ], [ %102, %101 ]
  %90 = shl nsw i64 %89, 2
  %91 = add nsw i64 %57, %90
  %92 = inttoptr i64 %91 to ptr
  %93 = load <8 x i32>, ptr %92, align 4
  %94 = icmp eq <8 x i32> %93, %63
  %95 = bitcast <8 x i1> %94 to i8
  %96 = icmp eq i8 %95, 0
  br i1 %96, label %101, label %97
97:
  %98 = tail call i8 @llvm.cttz.i8(i8 %95, i1 true)
  %99 = zext nneg i8 %98 to i64
  %100 = or disjoint i64 %89, %99
  br label %104
101:
  %102 = add nuw nsw i64 %89, 8
  %103 = icmp samesign ult i64 %102, %61
  br i1 %103, label %88, label %104
104:
  %105 = phi i64 [ %100, %97 ], [ %102, %101 ]
  %106 = icmp slt i64 %105, %61
  br i1 %106, label %64, label %294
107:
  store i64 0, ptr %5, align 8
  call fastcc void @5(ptr %5, i64 %1, i64 %291, i64 %3)
  %108 = load i64, ptr %5, align 8
  %109 = load i64, ptr %20, align 8
  br label %110
110:
  %111 = phi i64 [ %284, %294 ], [ %109, %107 ], [ %284, %42 ]
  %112 = phi i64 [ %295, %294 ], [ %108, %107 ], [ %291, %42 ]
  %113 = trunc i64 %112 to i32
  %114 = inttoptr i64 %111 to ptr
  store i32 %113, ptr %114, align 4
  %115 = add nsw i64 %111, 4
  store i64 %115, ptr %20, align 8
  %116 = icmp eq i64 %286, %31
  br i1 %116, label %117, label %283
117:
  br label %118
118:
  %119 = phi i64 [ %136, %135 ], [ 0, %117 ]
  %120 = shl nsw i64 %119, 2
  %121 = add nsw i64 %120, %21
  %122 = add nsw i64 %120, %27
  %123 = inttoptr i64 %121 to ptr
  %124 = load <8 x i32>, ptr %123, align 4
  %125 = inttoptr i64 %122 to ptr
  %126 = load <8 x i32>, ptr %125, align 4
  %127 = icmp ne <8 x i32> %124, %126
  %128 = bitcast <8 x i1> %127 to i8
  %129 = icmp eq i8 %128, 0
  br i1 %129, label %135, label %130
130:
  %131 = tail call i8 @llvm.cttz.i8(i8 %128, i1 true)
  %132 = zext nneg i8 %131 to i64
  %133 = or disjoint i64 %119, %132
  %134 = icmp samesign ult i64 %133, %31
  br i1 %134, label %138, label %279
135:
  %136 = add nuw nsw i64 %119, 8
  %137 = icmp samesign ult i64 %136, %31
  br i1 %137, label %118, label %279
138:
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %1, i64 %21, i64 1)
  %139 = load i64, ptr %6, align 8
  br label %279
140:
  %141 = add i64 %26, 4
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = and i64 %144, 3
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %326, label %297
147:
  store i64 0, ptr %7, align 8
  call fastcc void @5(ptr %7, i64 %1, i64 %144, i64 %3)
  %148 = load i64, ptr %7, align 8
  br label %149
149:
  %150 = phi i64 [ %367, %366 ], [ %148, %147 ], [ %144, %297 ]
  %151 = shl nuw nsw i64 %31, 2
  %152 = add nsw i64 %151, %21
  store i64 %152, ptr %20, align 8
  %153 = icmp eq i32 %30, 0
  br i1 %153, label %252, label %154
154:
  %155 = shl nuw nsw i64 %144, 1
  %156 = add nuw nsw i64 %155, 8
  %157 = shl nuw nsw i64 %3, 1
  %158 = add nsw i64 %1, 35947008
  %159 = xor i64 %3, -2960836687051489901
  %160 = zext i64 %159 to i128
  %161 = shl nuw i64 %3, 32
  %162 = shl nsw i64 %150, 1
  %163 = add i64 %162, 8
  br label %369
164:
  store i64 0, ptr %8, align 8
  call fastcc void @5(ptr %8, i64 %1, i64 %378, i64 %3)
  %165 = load i64, ptr %8, align 8
  %166 = load i64, ptr %23, align 8
  br label %448
167:
  store i64 0, ptr %9, align 8
  call fastcc void @2(ptr %9, i64 %1, i64 %150, i64 %450)
  %168 = load i64, ptr %9, align 8
  %169 = tail call i64 @llvm.smax.i64(i64 %168, i64 0)
  br label %170
170:
  %171 = phi i64 [ %169, %167 ], [ %370, %448 ]
  %172 = add i64 %373, %27
  %173 = inttoptr i64 %172 to ptr
  %174 = load i32, ptr %173, align 4
  %175 = zext i32 %174 to i64
  %176 = and i64 %175, 3
  %177 = icmp eq i64 %176, 0
  br i1 %177, label %207, label %178
178:
  %179 = and i64 %175, 1
  %180 = icmp ne i64 %179, 0
  %181 = and i64 %175, 254
  %182 = icmp samesign ult i64 %181, 14
  %183 = select i1 %180, i1 true, i1 %182
  br i1 %183, label %245, label %184
184:
  %185 = load i64, ptr %23, align 8
  %186 = add nsw i64 %185, %157
  %187 = add i64 %186, 4
  %188 = inttoptr i64 %187 to ptr
  %189 = load i32, ptr %188, align 4
  %190 = zext i32 %189 to i64
  %191 = shl nuw nsw i64 %190, 1
  %192 = add nsw i64 %191, %185
  %193 = add nsw i64 %192, 8
  %194 = inttoptr i64 %192 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = lshr i32 %195, 1
  %197 = zext nneg i32 %196 to i64
  %198 = insertelement <8 x i32> poison, i32 %174, i64 0
  %199 = shufflevector <8 x i32> %198, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %224
200:
  %201 = add nsw i64 %186, 8
  %202 = shl i64 %241, 2
  %203 = add i64 %201, %202
  %204 = inttoptr i64 %203 to ptr
  %205 = load i32, ptr %204, align 4
  %206 = zext i32 %205 to i64
  br label %457
207:
  %208 = xor i64 %175, -7046029254386353131
  %209 = zext i64 %208 to i128
  %210 = mul nuw i128 %209, %160
  %211 = lshr i128 %210, 64
  %212 = xor i128 %211, %210
  %213 = trunc i128 %212 to i64
  %214 = and i64 %213, 524272
  %215 = add nsw i64 %158, %214
  %216 = inttoptr i64 %215 to ptr
  %217 = load i64, ptr %216, align 8
  %218 = or disjoint i64 %161, %175
  %219 = icmp eq i64 %217, %218
  br i1 %219, label %220, label %243
220:
  %221 = add i64 %215, 8
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  br label %457
224:
  %225 = phi i64 [ 0, %184 ], [ %238, %237 ]
  %226 = shl nsw i64 %225, 2
  %227 = add nsw i64 %193, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load <8 x i32>, ptr %228, align 4
  %230 = icmp eq <8 x i32> %229, %199
  %231 = bitcast <8 x i1> %230 to i8
  %232 = icmp eq i8 %231, 0
  br i1 %232, label %237, label %233
233:
  %234 = tail call i8 @llvm.cttz.i8(i8 %231, i1 true)
  %235 = zext nneg i8 %234 to i64
  %236 = or disjoint i64 %225, %235
  br label %240
237:
  %238 = add nuw nsw i64 %225, 8
  %239 = icmp samesign ult i64 %238, %197
  br i1 %239, label %224, label %240
240:
  %241 = phi i64 [ %236, %233 ], [ %238, %237 ]
  %242 = icmp slt i64 %241, %197
  br i1 %242, label %200, label %457
243:
  store i64 0, ptr %10, align 8
  call fastcc void @5(ptr %10, i64 %1, i64 %175, i64 %3)
  %244 = load i64, ptr %10, align 8
  br label %245
245:
  %246 = phi i64 [ %458, %457 ], [ %244, %243 ], [ %175, %178 ]
  %247 = trunc i64 %246 to i32
  %248 = shl i64 %171, 2
  %249 = add i64 %248, %21
  %250 = inttoptr i64 %249 to ptr
  store i32 %247, ptr %250, align 4
  %251 = icmp eq i64 %371, %31
  br i1 %251, label %252, label %369
252:
  %253 = icmp eq i64 %150, %144
  br i1 %253, label %254, label %274
254:
  %255 = phi i64 [ %272, %271 ], [ 0, %252 ]
  %256 = shl nsw i64 %255, 2
  %257 = add nsw i64 %256, %21
  %258 = add nsw i64 %256, %27
  %259 = inttoptr i64 %257 to ptr
  %260 = load <8 x i32>, ptr %259, align 4
  %261 = inttoptr i64 %258 to ptr
  %262 = load <8 x i32>, ptr %261, align 4
  %263 = icmp ne <8 x i32> %260, %262
  %264 = bitcast <8 x i1> %263 to i8
  %265 = icmp eq i8 %264, 0
  br i1 %265, label %271, label %266
266:
  %267 = tail call i8 @llvm.cttz.i8(i8 %264, i1 true)
  %268 = zext nneg i8 %267 to i64
  %269 = or disjoint i64 %255, %268
  %270 = icmp samesign ult i64 %269, %31
  br i1 %270, label %274, label %279
271:
  %272 = add nuw nsw i64 %255, 8
  %273 = icmp samesign ult i64 %272, %31
  br i1 %273, label %254, label %279
274:
  %275 = load i64, ptr %13, align 8
  %276 = icmp eq i64 %275, 0
  br i1 %276, label %277, label %279
277:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %1, i64 %21, i64 %150)
  %278 = load i64, ptr %11, align 8
  br label %279
279:
  %280 = phi i64 [ %2, %130 ], [ %139, %138 ], [ %278, %277 ], [ %2, %274 ], [ %2, %266 ], [ %2, %135 ], [ %2, %271 ]
  store i64 %21, ptr %20, align 8
  %281 = load i64, ptr %13, align 8
  %282 = icmp eq i64 %281, 0
  br i1 %282, label %460, label %16
283:
  %284 = phi i64 [ %21, %36 ], [ %115, %110 ]
  %285 = phi i64 [ 0, %36 ], [ %286, %110 ]
  %286 = add nuw nsw i64 %285, 1
  %287 = shl i64 %285, 2
  %288 = add i64 %287, %27
  %289 = inttoptr i64 %288 to ptr
  %290 = load i32, ptr %289, align 4
  %291 = zext i32 %290 to i64
  %292 = and i64 %291, 3
  %293 = icmp eq i64 %292, 0
  br i1 %293, label %71, label %42
294:
  %295 = phi i64 [ %291, %104 ], [ %87, %84 ], [ %70, %64 ]
  %296 = icmp eq i64 %295, 0
  br i1 %296, label %107, label %110
297:
  %298 = and i64 %144, 1
  %299 = icmp ne i64 %298, 0
  %300 = and i64 %144, 254
  %301 = icmp samesign ult i64 %300, 14
  %302 = select i1 %299, i1 true, i1 %301
  br i1 %302, label %149, label %303
303:
  %304 = shl nuw nsw i64 %3, 1
  %305 = add nsw i64 %24, %304
  %306 = add i64 %305, 4
  %307 = inttoptr i64 %306 to ptr
  %308 = load i32, ptr %307, align 4
  %309 = zext i32 %308 to i64
  %310 = shl nuw nsw i64 %309, 1
  %311 = add nsw i64 %310, %24
  %312 = add nsw i64 %311, 8
  %313 = inttoptr i64 %311 to ptr
  %314 = load i32, ptr %313, align 4
  %315 = lshr i32 %314, 1
  %316 = zext nneg i32 %315 to i64
  %317 = insertelement <8 x i32> poison, i32 %143, i64 0
  %318 = shufflevector <8 x i32> %317, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %347
319:
  %320 = add nsw i64 %305, 8
  %321 = shl i64 %364, 2
  %322 = add i64 %320, %321
  %323 = inttoptr i64 %322 to ptr
  %324 = load i32, ptr %323, align 4
  %325 = zext i32 %324 to i64
  br label %366
326:
  %327 = add nsw i64 %1, 35947008
  %328 = xor i64 %144, -7046029254386353131
  %329 = xor i64 %3, -2960836687051489901
  %330 = zext i64 %328 to i128
  %331 = zext i64 %329 to i128
  %332 = mul nuw i128 %330, %331
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 524272
  %337 = add nsw i64 %327, %336
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = shl nuw i64 %3, 32
  %341 = or disjoint i64 %340, %144
  %342 = icmp eq i64 %339, %341
  br i1 %342, label %343, label %147
343:
  %344 = add i64 %337, 8
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  br label %366
347:
  %348 = phi i64 [ 0, %303 ], [ %361, %360 ]
  %349 = shl nsw i64 %348, 2
  %350 = add nsw i64 %312, %349
  %351 = inttoptr i64 %350 to ptr
  %352 = load <8 x i32>, ptr %351, align 4
  %353 = icmp eq <8 x i32> %352, %318
  %354 = bitcast <8 x i1> %353 to i8
  %355 = icmp eq i8 %354, 0
  br i1 %355, label %360, label %356
356:
  %357 = tail call i8 @llvm.cttz.i8(i8 %354, i1 true)
  %358 = zext nneg i8 %357 to i64
  %359 = or disjoint i64 %348, %358
  br label %363
360:
  %361 = add nuw nsw i64 %348, 8
  %362 = icmp samesign ult i64 %361, %316
  br i1 %362, label %347, label %363
363:
  %364 = phi i64 [ %359, %356 ], [ %361, %360 ]
  %365 = icmp slt i64 %364, %316
  br i1 %365, label %319, label %366
366:
  %367 = phi i64 [ %144, %363 ], [ %346, %343 ], [ %325, %319 ]
  %368 = icmp eq i64 %367, 0
  br i1 %368, label %147, label %149
369:
  %370 = phi i64 [ 0, %154 ], [ %371, %245 ]
  %371 = add nuw nsw i64 %370, 1
  %372 = load i64, ptr %23, align 8
  %373 = shl i64 %370, 2
  %374 = add nuw nsw i64 %373, %156
  %375 = add i64 %374, %372
  %376 = inttoptr i64 %375 to ptr
  %377 = load i32, ptr %376, align 4
  %378 = zext i32 %377 to i64
  %379 = and i64 %378, 3
  %380 = icmp eq i64 %379, 0
  br i1 %380, label %409, label %381
381:
  %382 = and i64 %378, 1
  %383 = icmp ne i64 %382, 0
  %384 = and i64 %378, 254
  %385 = icmp samesign ult i64 %384, 14
  %386 = select i1 %383, i1 true, i1 %385
  br i1 %386, label %448, label %387
387:
  %388 = add nsw i64 %372, %157
  %389 = add i64 %388, 4
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = zext i32 %391 to i64
  %393 = shl nuw nsw i64 %392, 1
  %394 = add nsw i64 %393, %372
  %395 = add nsw i64 %394, 8
  %396 = inttoptr i64 %394 to ptr
  %397 = load i32, ptr %396, align 4
  %398 = lshr i32 %397, 1
  %399 = zext nneg i32 %398 to i64
  %400 = insertelement <8 x i32> poison, i32 %377, i64 0
  %401 = shufflevector <8 x i32> %400, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %426
402:
  %403 = add nsw i64 %388, 8
  %404 = shl i64 %443, 2
  %405 = add i64 %403, %404
  %406 = inttoptr i64 %405 to ptr
  %407 = load i32, ptr %406, align 4
  %408 = zext i32 %407 to i64
  br label %445
409:
  %410 = xor i64 %378, -7046029254386353131
  %411 = zext i64 %410 to i128
  %412 = mul nuw i128 %411, %160
  %413 = lshr i128 %412, 64
  %414 = xor i128 %413, %412
  %415 = trunc i128 %414 to i64
  %416 = and i64 %415, 524272
  %417 = add nsw i64 %158, %416
  %418 = inttoptr i64 %417 to ptr
  %419 = load i64, ptr %418, align 8
  %420 = or disjoint i64 %161, %378
  %421 = icmp eq i64 %419, %420
  br i1 %421, label %422, label %164
422:
  %423 = add i64 %417, 8
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  br label %445
426:
  %427 = phi i64 [ 0, %387 ], [ %440, %439 ]
  %428 = shl nsw i64 %427, 2
  %429 = add nsw i64 %395, %428
  %430 = inttoptr i64 %429 to ptr
  %431 = load <8 x i32>, ptr %430, align 4
  %432 = icmp eq <8 x i32> %431, %401
  %433 = bitcast <8 x i1> %432 to i8
  %434 = icmp eq i8 %433, 0
  br i1 %434, label %439, label %435
435:
  %436 = tail call i8 @llvm.cttz.i8(i8 %433, i1 true)
  %437 = zext nneg i8 %436 to i64
  %438 = or disjoint i64 %427, %437
  br label %442
439:
  %440 = add nuw nsw i64 %427, 8
  %441 = icmp samesign ult i64 %440, %399
  br i1 %441, label %426, label %442
442:
  %443 = phi i64 [ %438, %435 ], [ %440, %439 ]
  %444 = icmp slt i64 %443, %399
  br i1 %444, label %402, label %445
445:
  %446 = phi i64 [ %378, %442 ], [ %425, %422 ], [ %408, %402 ]
  %447 = icmp eq i64 %446, 0
  br i1 %447, label %164, label %448
448:
  %449 = phi i64 [ %372, %445 ], [ %166, %164 ], [ %372, %381 ]
  %450 = phi i64 [ %446, %445 ], [ %165, %164 ], [ %378, %381 ]
  %451 = add i64 %163, %373
  %452 = add i64 %451, %449
  %453 = inttoptr i64 %452 to ptr
  %454 = load i32, ptr %453, align 4
  %455 = zext i32 %454 to i64
  %456 = icmp eq i64 %450, %455
  br i1 %456, label %170, label %167
457:
  %458 = phi i64 [ %175, %240 ], [ %223, %220 ], [ %206, %200 ]
  %459 = icmp eq i64 %458, 0
  br i1 %459, label %243, label %245
460:
  %461 = add nsw i64 %1, 35947008
  %462 = xor i64 %2, -7046029254386353131
  %463 = zext i64 %462 to i128
  %464 = xor i64 %3, -2960836687051489901
  %465 = zext i64 %464 to i128
  %466 = mul nuw i128 %465, %463
  %467 = lshr i128 %466, 64
  %468 = xor i128 %467, %466
  %469 = trunc i128 %468 to i64
  %470 = and i64 %469, 524272
  %471 = add nsw i64 %461, %470
  %472 = shl nuw i64 %3, 32
  %473 = or disjoint i64 %472, %2
  %474 = inttoptr i64 %471 to ptr
  store i64 %473, ptr %474, align 8
  %475 = add i64 %471, 8
  %476 = inttoptr i64 %475 to ptr
  store i64 %280, ptr %476, align 8
  br label %16
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %42
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %22
22:
  %23 = phi i64 [ %39, %22 ], [ %17, %19 ]
  %24 = phi i64 [ %40, %22 ], [ 0, %19 ]
  %25 = shl i64 %24, 2
  %26 = add i64 %25, %2
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 4
  %29 = xor i64 %28, -6884282663029611473
  %30 = add i64 %20, %25
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 4
  %33 = xor i64 %32, %23
  %34 = zext i64 %29 to i128
  %35 = zext i64 %33 to i128
  %36 = mul nuw i128 %35, %34
  %37 = lshr i128 %36, 64
  %38 = xor i128 %37, %36
  %39 = trunc i128 %38 to i64
  %40 = add nuw nsw i64 %24, 4
  %41 = icmp sgt i64 %24, %21
  br i1 %41, label %42, label %22
42:
  %43 = phi i64 [ %17, %4 ], [ %39, %22 ]
  %44 = phi i64 [ 0, %4 ], [ %40, %22 ]
  %45 = icmp slt i64 %44, %14
  br i1 %45, label %46, label %62
46:
  %47 = phi i64 [ %59, %46 ], [ %43, %42 ]
  %48 = phi i64 [ %60, %46 ], [ %44, %42 ]
  %49 = shl i64 %48, 2
  %50 = add i64 %49, %2
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  %54 = xor i64 %47, %53
  %55 = zext i64 %54 to i128
  %56 = mul nuw i128 %55, 15485907386658061715
  %57 = lshr i128 %56, 64
  %58 = xor i128 %57, %56
  %59 = trunc i128 %58 to i64
  %60 = add nuw nsw i64 %48, 1
  %61 = icmp eq i64 %60, %14
  br i1 %61, label %62, label %46
62:
  %63 = phi i64 [ %43, %42 ], [ %59, %46 ]
  %64 = zext i64 %63 to i128
  %65 = mul nuw i128 %64, 15485907386658061715
  %66 = lshr i128 %65, 64
  %67 = xor i128 %66, %65
  %68 = trunc i128 %67 to i64
  %69 = and i64 %68, 4294967295
  %70 = add i64 %9, 120
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = lshr i64 %69, 24
  %74 = shl nuw nsw i64 %73, 3
  %75 = add i64 %74, %72
  %76 = inttoptr i64 %75 to ptr
  %77 = load atomic i64, ptr %76 acquire, align 8
  %78 = add i64 %9, 80
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = or disjoint i64 %74, 2048
  %82 = add nsw i64 %77, -8
  %83 = shl i64 %81, %82
  %84 = add nsw i64 %83, %80
  %85 = shl nsw i64 -1, %82
  %86 = xor i64 %85, -1
  %87 = and i64 %69, %86
  %88 = shl nuw nsw i64 %87, 3
  %89 = add i64 %84, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load atomic i64, ptr %90 acquire, align 8
  %92 = icmp eq i64 %91, 0
  br i1 %92, label %93, label %360
93:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %94 = add i64 %1, 40
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %98, label %356
98:
  %99 = load i64, ptr %8, align 8
  %100 = and i64 %13, -4
  %101 = add nsw i64 %100, 7
  %102 = and i64 %101, -8
  %103 = add nsw i64 %102, 8
  %104 = add i64 %99, 416
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = icmp eq i64 %106, 0
  br i1 %107, label %266, label %108
108:
  %109 = add i64 %99, 96
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = shl nuw nsw i64 %73, 7
  %113 = or disjoint i64 %112, 8
  %114 = add i64 %113, %111
  %115 = add i64 %99, 104
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = inttoptr i64 %117 to ptr
  %119 = tail call i64 %118(i64 %114)
  %120 = add i64 %99, 120
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = add i64 %122, %74
  %124 = inttoptr i64 %123 to ptr
  %125 = load atomic i64, ptr %124 acquire, align 8
  %126 = add i64 %99, 80
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add nsw i64 %125, -8
  %130 = shl i64 %81, %129
  %131 = add nsw i64 %130, %128
  %132 = shl nsw i64 -1, %129
  %133 = xor i64 %132, -1
  %134 = and i64 %69, %133
  %135 = shl nuw nsw i64 %134, 3
  %136 = add i64 %135, %131
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = icmp eq i64 %138, 0
  br i1 %139, label %140, label %299
140:
  %141 = load i64, ptr %8, align 8
  %142 = icmp slt i64 %14, 1
  br i1 %142, label %143, label %240
143:
  %144 = phi i64 [ %3, %140 ], [ %252, %240 ]
  %145 = add i64 %1, 352
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %3, 0
  %149 = select i1 %148, i64 0, i64 8
  %150 = and i64 %147, 8
  %151 = xor i64 %150, %149
  %152 = add nsw i64 %151, %147
  %153 = add nsw i64 %152, %103
  %154 = add i64 %1, 360
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp sgt i64 %153, %156
  br i1 %157, label %166, label %158
158:
  %159 = add i64 %1, 368
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %141, 128
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = icmp eq i64 %161, %164
  br label %166
166:
  %167 = phi i1 [ %165, %158 ], [ false, %143 ]
  %168 = icmp sgt i64 %102, 1023
  br i1 %168, label %173, label %169
169:
  %170 = shl nsw i64 %144, 1
  %171 = icmp sgt i64 %170, %152
  %172 = select i1 %167, i1 %171, i1 false
  br i1 %172, label %173, label %202
173:
  %174 = add nsw i64 %102, 16
  %175 = add i64 %141, 512
  %176 = inttoptr i64 %175 to ptr
  %177 = load atomic i64, ptr %176 acquire, align 8
  %178 = add nsw i64 %177, %174
  %179 = add i64 %141, 88
  %180 = inttoptr i64 %179 to ptr
  %181 = load atomic i64, ptr %180 acquire, align 8
  %182 = shl i64 8, %181
  %183 = add nsw i64 %178, %182
  %184 = add i64 %141, 136
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = icmp sgt i64 %183, %186
  br i1 %187, label %259, label %188
188:
  %189 = atomicrmw add ptr %176, i64 %174 acq_rel, align 8
  %190 = freeze i64 %189
  %191 = add nsw i64 %190, %174
  %192 = load atomic i64, ptr %180 acquire, align 8
  %193 = shl i64 8, %192
  %194 = add nsw i64 %191, %193
  %195 = load i64, ptr %185, align 8
  %196 = icmp sgt i64 %194, %195
  br i1 %196, label %259, label %197
197:
  %198 = icmp eq i64 %190, 0
  %199 = and i64 %190, 8
  %200 = xor i64 %199, %149
  %201 = add nsw i64 %200, %190
  br i1 %198, label %259, label %254
202:
  br i1 %167, label %237, label %203
203:
  %204 = add i64 %141, 512
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = add nsw i64 %206, 4096
  %208 = add i64 %141, 88
  %209 = inttoptr i64 %208 to ptr
  %210 = load atomic i64, ptr %209 acquire, align 8
  %211 = shl i64 8, %210
  %212 = add nsw i64 %207, %211
  %213 = add i64 %141, 136
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = icmp sgt i64 %212, %215
  br i1 %216, label %259, label %217
217:
  %218 = atomicrmw add ptr %205, i64 4096 acq_rel, align 8
  %219 = add nsw i64 %218, 4096
  %220 = load atomic i64, ptr %209 acquire, align 8
  %221 = shl i64 8, %220
  %222 = add nsw i64 %221, %219
  %223 = load i64, ptr %214, align 8
  %224 = icmp sgt i64 %222, %223
  %225 = icmp eq i64 %218, 0
  %226 = or i1 %225, %224
  br i1 %226, label %259, label %227
227:
  %228 = and i64 %218, 8
  %229 = xor i64 %228, %149
  %230 = add nsw i64 %229, %218
  store i64 %219, ptr %155, align 8
  %231 = add i64 %141, 128
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %1, 368
  %235 = inttoptr i64 %234 to ptr
  store i64 %233, ptr %235, align 8
  %236 = add nsw i64 %230, %103
  br label %237
237:
  %238 = phi i64 [ %236, %227 ], [ %153, %202 ]
  %239 = phi i64 [ %230, %227 ], [ %152, %202 ]
  store i64 %238, ptr %146, align 8
  br label %254
240:
  %241 = phi i64 [ %252, %240 ], [ %3, %140 ]
  %242 = phi i64 [ %243, %240 ], [ 0, %140 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %244, %2
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = zext i32 %247 to i64
  %249 = and i64 %248, 3
  %250 = icmp eq i64 %249, 0
  %251 = select i1 %250, i64 %248, i64 0
  %252 = tail call i64 @llvm.smax.i64(i64 %251, i64 %241)
  %253 = icmp eq i64 %14, %243
  br i1 %253, label %143, label %240
254:
  %255 = phi i64 [ %201, %197 ], [ %239, %237 ]
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %259, label %257
257:
  store i64 0, ptr %5, align 8
  call fastcc void @10(ptr %5, i64 %99, i64 %255, i64 %2, i64 %14, i64 %3, i64 %69)
  %258 = load i64, ptr %5, align 8
  br label %259
259:
  %260 = phi i64 [ %258, %257 ], [ 0, %254 ], [ 0, %188 ], [ %305, %354 ], [ 0, %217 ], [ 0, %197 ], [ 0, %173 ], [ 0, %203 ]
  %261 = add i64 %99, 112
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = inttoptr i64 %263 to ptr
  %265 = tail call i64 %264(i64 %114)
  br label %287
266:
  %267 = add i64 %99, 512
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = icmp eq i64 %3, 0
  %271 = select i1 %270, i64 0, i64 8
  %272 = and i64 %269, 8
  %273 = xor i64 %272, %271
  %274 = add nsw i64 %273, %269
  %275 = add nsw i64 %274, %103
  %276 = add i64 %99, 88
  %277 = inttoptr i64 %276 to ptr
  %278 = load atomic i64, ptr %277 acquire, align 8
  %279 = shl i64 8, %278
  %280 = add nsw i64 %275, %279
  %281 = add i64 %99, 136
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp sgt i64 %280, %283
  br i1 %284, label %290, label %285
285:
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %99, i64 %274, i64 %2, i64 %14, i64 %3, i64 %69)
  %286 = load i64, ptr %6, align 8
  store atomic i64 %275, ptr %268 release, align 8
  br label %287
287:
  %288 = phi i64 [ %260, %259 ], [ %286, %285 ]
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %290, label %356
290:
  %291 = add i64 %99, 144
  %292 = inttoptr i64 %291 to ptr
  store i64 1, ptr %292, align 8
  %293 = add i64 %99, 64
  %294 = inttoptr i64 %293 to ptr
  store i64 1, ptr %294, align 8
  %295 = add i64 %99, 72
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = inttoptr i64 %297 to ptr
  store i64 1, ptr %298, align 8
  store i64 2, ptr %95, align 8
  br label %356
299:
  %300 = phi i64 [ %352, %346 ], [ %138, %108 ]
  %301 = phi i64 [ %348, %346 ], [ %134, %108 ]
  %302 = lshr i64 %300, 32
  %303 = icmp eq i64 %302, %69
  br i1 %303, label %304, label %346
304:
  %305 = and i64 %300, 4294967295
  %306 = shl nuw nsw i64 %305, 1
  %307 = add nsw i64 %306, %99
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = lshr i32 %309, 1
  %311 = zext nneg i32 %310 to i64
  %312 = icmp eq i64 %14, %311
  br i1 %312, label %313, label %346
313:
  %314 = and i64 %300, 7
  %315 = icmp eq i64 %314, 4
  br i1 %315, label %316, label %321
316:
  %317 = add i64 %307, 4
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  br label %321
321:
  %322 = phi i64 [ %320, %316 ], [ 0, %313 ]
  %323 = icmp eq i64 %322, %3
  br i1 %323, label %324, label %346
324:
  %325 = add nsw i64 %307, 8
  br label %326
326:
  %327 = phi i64 [ 0, %324 ], [ %344, %343 ]
  %328 = shl nsw i64 %327, 2
  %329 = add nsw i64 %325, %328
  %330 = add nsw i64 %328, %2
  %331 = inttoptr i64 %329 to ptr
  %332 = load <8 x i32>, ptr %331, align 4
  %333 = inttoptr i64 %330 to ptr
  %334 = load <8 x i32>, ptr %333, align 4
  %335 = icmp ne <8 x i32> %332, %334
  %336 = bitcast <8 x i1> %335 to i8
  %337 = icmp eq i8 %336, 0
  br i1 %337, label %343, label %338
338:
  %339 = tail call i8 @llvm.cttz.i8(i8 %336, i1 true)
  %340 = zext nneg i8 %339 to i64
  %341 = or disjoint i64 %327, %340
  %342 = icmp slt i64 %341, %14
  br i1 %342, label %346, label %354
343:
  %344 = add nuw nsw i64 %327, 8
  %345 = icmp slt i64 %344, %14
  br i1 %345, label %326, label %354
346:
  %347 = add nuw nsw i64 %301, 1
  %348 = and i64 %347, %133
  %349 = shl i64 %348, 3
  %350 = add i64 %349, %131
  %351 = inttoptr i64 %350 to ptr
  %352 = load atomic i64, ptr %351 acquire, align 8
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %140, label %299
354:
  %355 = icmp eq i64 %305, 0
  br i1 %355, label %140, label %259
356:
  %357 = phi i64 [ 0, %93 ], [ 0, %290 ], [ %288, %287 ]
  br label %358
358:
  %359 = phi i64 [ %366, %415 ], [ %357, %356 ]
  store i64 %359, ptr %0, align 8
  ret void
360:
  %361 = phi i64 [ %413, %407 ], [ %91, %62 ]
  %362 = phi i64 [ %409, %407 ], [ %87, %62 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %69
  br i1 %364, label %365, label %407
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %374, label %407
374:
  %375 = and i64 %361, 7
  %376 = icmp eq i64 %375, 4
  br i1 %376, label %377, label %382
377:
  %378 = add i64 %368, 4
  %379 = inttoptr i64 %378 to ptr
  %380 = load i32, ptr %379, align 4
  %381 = zext i32 %380 to i64
  br label %382
382:
  %383 = phi i64 [ %381, %377 ], [ 0, %374 ]
  %384 = icmp eq i64 %383, %3
  br i1 %384, label %385, label %407
385:
  %386 = add nsw i64 %368, 8
  br label %387
387:
  %388 = phi i64 [ 0, %385 ], [ %405, %404 ]
  %389 = shl nsw i64 %388, 2
  %390 = add nsw i64 %386, %389
  %391 = add nsw i64 %389, %2
  %392 = inttoptr i64 %390 to ptr
  %393 = load <8 x i32>, ptr %392, align 4
  %394 = inttoptr i64 %391 to ptr
  %395 = load <8 x i32>, ptr %394, align 4
  %396 = icmp ne <8 x i32> %393, %395
  %397 = bitcast <8 x i1> %396 to i8
  %398 = icmp eq i8 %397, 0
  br i1 %398, label %404, label %399
399:
  %400 = tail call i8 @llvm.cttz.i8(i8 %397, i1 true)
  %401 = zext nneg i8 %400 to i64
  %402 = or disjoint i64 %388, %401
  %403 = icmp slt i64 %402, %14
  br i1 %403, label %407, label %415
404:
  %405 = add nuw nsw i64 %388, 8
  %406 = icmp slt i64 %405, %14
  br i1 %406, label %387, label %415
407:
  %408 = add nuw nsw i64 %362, 1
  %409 = and i64 %408, %86
  %410 = shl i64 %409, 3
  %411 = add i64 %84, %410
  %412 = inttoptr i64 %411 to ptr
  %413 = load atomic i64, ptr %412 acquire, align 8
  %414 = icmp eq i64 %413, 0
  br i1 %414, label %93, label %360
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %93, label %358
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = sub nsw i64 %11, %2
  %13 = ashr i64 %12, 2
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp slt i64 %13, 1
  br i1 %17, label %136, label %18
18:
  %19 = add i64 %2, -4
  %20 = add i64 %2, -8
  br label %67
21:
  %22 = add i64 %19, %70
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext i32 %24 to i64
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %25, i64 %74)
  %26 = load i64, ptr %7, align 8
  %27 = icmp sgt i64 %26, 0
  br i1 %27, label %28, label %46
28:
  %29 = phi i64 [ %30, %39 ], [ %68, %21 ]
  %30 = add nsw i64 %29, -1
  %31 = shl i64 %30, 2
  %32 = add i64 %31, %2
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = shl i64 %29, 2
  %36 = add i64 %35, %2
  %37 = inttoptr i64 %36 to ptr
  store i32 %34, ptr %37, align 4
  %38 = icmp sgt i64 %30, %76
  br i1 %38, label %39, label %46
39:
  %40 = add i64 %20, %35
  %41 = inttoptr i64 %40 to ptr
  %42 = load i32, ptr %41, align 4
  %43 = zext i32 %42 to i64
  store i64 0, ptr %8, align 8
  call fastcc void @4(ptr %8, i64 %1, i64 %43, i64 %74)
  %44 = load i64, ptr %8, align 8
  %45 = icmp sgt i64 %44, 0
  br i1 %45, label %28, label %46
46:
  %47 = phi ptr [ %72, %67 ], [ %72, %21 ], [ %33, %28 ], [ %33, %39 ]
  store i32 %73, ptr %47, align 4
  %48 = icmp eq i64 %69, %13
  br i1 %48, label %49, label %67
49:
  %50 = icmp sgt i64 %13, 12
  br i1 %50, label %51, label %136
51:
  %52 = and i64 %12, -4
  %53 = add nsw i64 %52, %2
  br label %54
54:
  %55 = phi i64 [ %58, %65 ], [ 12, %51 ]
  %56 = phi i64 [ %57, %65 ], [ %2, %51 ]
  %57 = phi i64 [ %56, %65 ], [ %53, %51 ]
  %58 = shl nsw i64 %55, 1
  %59 = srem i64 %13, %58
  %60 = icmp sgt i64 %59, 0
  %61 = sdiv i64 %13, %58
  %62 = zext i1 %60 to i64
  %63 = add nsw i64 %61, %62
  %64 = icmp sgt i64 %63, 0
  br i1 %64, label %78, label %65
65:
  %66 = icmp slt i64 %58, %13
  br i1 %66, label %54, label %136
67:
  %68 = phi i64 [ 0, %18 ], [ %69, %46 ]
  %69 = add nuw nsw i64 %68, 1
  %70 = shl i64 %68, 2
  %71 = add i64 %70, %2
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  %75 = urem i64 %68, 12
  %76 = sub nuw nsw i64 %68, %75
  %77 = icmp eq i64 %75, 0
  br i1 %77, label %46, label %21
78:
  %79 = phi i64 [ %82, %134 ], [ 0, %54 ]
  %80 = phi i64 [ %81, %134 ], [ %63, %54 ]
  %81 = add nsw i64 %80, -1
  %82 = add i64 %79, %58
  %83 = add nsw i64 %79, %55
  %84 = tail call i64 @llvm.smin.i64(i64 %13, i64 %83)
  %85 = tail call i64 @llvm.smin.i64(i64 %13, i64 %82)
  %86 = shl nsw i64 %84, 2
  %87 = add nsw i64 %86, %56
  %88 = shl nsw i64 %85, 2
  %89 = add nsw i64 %88, %56
  %90 = shl nsw i64 %79, 2
  %91 = icmp slt i64 %90, %86
  %92 = icmp slt i64 %86, %88
  %93 = select i1 %91, i1 true, i1 %92
  br i1 %93, label %94, label %134
94:
  %95 = add nsw i64 %90, %57
  %96 = add nsw i64 %90, %56
  br label %97
97:
  %98 = phi i64 [ %129, %127 ], [ %96, %94 ]
  %99 = phi i64 [ %128, %127 ], [ %87, %94 ]
  %100 = phi i64 [ %130, %127 ], [ %95, %94 ]
  %101 = icmp eq i64 %99, %89
  br i1 %101, label %102, label %104
102:
  %103 = inttoptr i64 %98 to ptr
  br label %117
104:
  %105 = icmp slt i64 %98, %87
  br i1 %105, label %108, label %106
106:
  %107 = inttoptr i64 %99 to ptr
  br label %122
108:
  %109 = inttoptr i64 %98 to ptr
  %110 = load i32, ptr %109, align 4
  %111 = zext i32 %110 to i64
  %112 = inttoptr i64 %99 to ptr
  %113 = load i32, ptr %112, align 4
  %114 = zext i32 %113 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %111, i64 %114)
  %115 = load i64, ptr %6, align 8
  %116 = icmp slt i64 %115, 1
  br i1 %116, label %117, label %122
117:
  %118 = phi ptr [ %103, %102 ], [ %109, %108 ]
  %119 = load i32, ptr %118, align 4
  %120 = inttoptr i64 %100 to ptr
  store i32 %119, ptr %120, align 4
  %121 = add nsw i64 %98, 4
  br label %127
122:
  %123 = phi ptr [ %107, %106 ], [ %112, %108 ]
  %124 = load i32, ptr %123, align 4
  %125 = inttoptr i64 %100 to ptr
  store i32 %124, ptr %125, align 4
  %126 = add nsw i64 %99, 4
  br label %127
127:
  %128 = phi i64 [ %99, %117 ], [ %126, %122 ]
  %129 = phi i64 [ %121, %117 ], [ %98, %122 ]
  %130 = add nsw i64 %100, 4
  %131 = icmp slt i64 %129, %87
  %132 = icmp slt i64 %128, %89
  %133 = select i1 %131, i1 true, i1 %132
  br i1 %133, label %97, label %134
134:
  %135 = icmp sgt i64 %80, 1
  br i1 %135, label %78, label %65
136:
  %137 = phi i64 [ %2, %49 ], [ %2, %4 ], [ %57, %65 ]
  %138 = icmp eq i64 %3, 0
  br i1 %138, label %140, label %139
139:
  store i64 %16, ptr %15, align 8
  br label %140
140:
  br i1 %17, label %168, label %141
141:
  %142 = add i64 %2, -4
  br label %159
143:
  %144 = shl i64 %160, 2
  %145 = add i64 %142, %144
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = icmp eq i32 %147, %166
  br i1 %148, label %154, label %149
149:
  %150 = phi i64 [ %144, %143 ], [ 0, %159 ]
  %151 = add i64 %150, %2
  %152 = inttoptr i64 %151 to ptr
  store i32 %166, ptr %152, align 4
  %153 = add nsw i64 %160, 1
  br label %154
154:
  %155 = phi i64 [ %153, %149 ], [ %160, %143 ]
  %156 = icmp eq i64 %162, %13
  br i1 %156, label %157, label %159
157:
  %158 = shl nsw i64 %155, 2
  br label %168
159:
  %160 = phi i64 [ 0, %141 ], [ %155, %154 ]
  %161 = phi i64 [ 0, %141 ], [ %162, %154 ]
  %162 = add nuw nsw i64 %161, 1
  %163 = shl i64 %161, 2
  %164 = add i64 %163, %137
  %165 = inttoptr i64 %164 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp eq i64 %160, 0
  br i1 %167, label %149, label %143
168:
  %169 = phi i64 [ 0, %140 ], [ %158, %157 ]
  %170 = add nsw i64 %169, %2
  store i64 %170, ptr %10, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %2, i64 0)
  %171 = load i64, ptr %5, align 8
  store i64 %171, ptr %0, align 8
  ret void
}
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = icmp slt i64 %4, 1
  br i1 %7, label %26, label %8
8:
  %9 = add i64 %2, -4
  br label %32
10:
  %11 = shl i64 %33, 2
  %12 = add i64 %9, %11
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = icmp eq i32 %14, %39
  br i1 %15, label %21, label %16
16:
  %17 = phi i64 [ %11, %10 ], [ 0, %32 ]
  %18 = add i64 %17, %2
  %19 = inttoptr i64 %18 to ptr
  store i32 %39, ptr %19, align 4
  %20 = add nsw i64 %33, 1
  br label %21
21:
  %22 = phi i64 [ %20, %16 ], [ %33, %10 ]
  %23 = icmp eq i64 %35, %4
  br i1 %23, label %24, label %32
24:
  %25 = shl nsw i64 %22, 2
  br label %26
26:
  %27 = phi i64 [ 0, %5 ], [ %25, %24 ]
  %28 = add nsw i64 %27, %2
  %29 = add i64 %1, 48
  %30 = inttoptr i64 %29 to ptr
  store i64 %28, ptr %30, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %2, i64 0)
  %31 = load i64, ptr %6, align 8
  store i64 %31, ptr %0, align 8
  ret void
32:
  %33 = phi i64 [ 0, %8 ], [ %22, %21 ]
  %34 = phi i64 [ 0, %8 ], [ %35, %21 ]
  %35 = add nuw nsw i64 %34, 1
  %36 = shl i64 %34, 2
  %37 = add i64 %36, %3
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = icmp eq i64 %33, 0
  br i1 %40, label %16, label %10
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  %9 = icmp slt i64 %2, %3
  %10 = icmp slt i64 %4, %5
  %11 = select i1 %9, i1 true, i1 %10
  br i1 %11, label %12, label %49
12:
  %13 = phi i64 [ %44, %42 ], [ %2, %7 ]
  %14 = phi i64 [ %43, %42 ], [ %4, %7 ]
  %15 = phi i64 [ %45, %42 ], [ %6, %7 ]
  %16 = icmp eq i64 %14, %5
  br i1 %16, label %17, label %19
17:
  %18 = inttoptr i64 %13 to ptr
  br label %32
19:
  %20 = icmp slt i64 %13, %3
  br i1 %20, label %23, label %21
21:
  %22 = inttoptr i64 %14 to ptr
  br label %37
23:
  %24 = inttoptr i64 %13 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = zext i32 %25 to i64
  %27 = inttoptr i64 %14 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  store i64 0, ptr %8, align 8
  call fastcc void @4(ptr %8, i64 %1, i64 %26, i64 %29)
  %30 = load i64, ptr %8, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %32, label %37
32:
  %33 = phi ptr [ %18, %17 ], [ %24, %23 ]
  %34 = load i32, ptr %33, align 4
  %35 = inttoptr i64 %15 to ptr
  store i32 %34, ptr %35, align 4
  %36 = add nsw i64 %13, 4
  br label %42
37:
  %38 = phi ptr [ %22, %21 ], [ %27, %23 ]
  %39 = load i32, ptr %38, align 4
  %40 = inttoptr i64 %15 to ptr
  store i32 %39, ptr %40, align 4
  %41 = add nsw i64 %14, 4
  br label %42
42:
  %43 = phi i64 [ %14, %32 ], [ %41, %37 ]
  %44 = phi i64 [ %36, %32 ], [ %13, %37 ]
  %45 = add nsw i64 %15, 4
  %46 = icmp slt i64 %44, %3
  %47 = icmp slt i64 %43, %5
  %48 = select i1 %46, i1 true, i1 %47
  br i1 %48, label %12, label %49
49:
  %50 = phi i64 [ %6, %7 ], [ %45, %42 ]
  store i64 %50, ptr %0, align 8
  ret void
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %17, label %10
10:
  %11 = shl nsw i64 %5, 1
  %12 = add nsw i64 %11, %1
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = zext nneg i32 %15 to i64
  br label %72
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %19, label %46
19:
  %20 = icmp eq i64 %4, 0
  br i1 %20, label %21, label %25
21:
  %22 = inttoptr i64 %8 to ptr
  store i32 1, ptr %22, align 4
  %23 = add i64 %8, 4
  %24 = inttoptr i64 %23 to ptr
  store i32 14, ptr %24, align 4
  br label %85
25:
  %26 = phi i64 [ 14, %19 ], [ %70, %46 ]
  %27 = inttoptr i64 %3 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = icmp eq i32 %28, 3
  br i1 %29, label %30, label %41
30:
  %31 = shl nsw i64 %4, 2
  %32 = add i64 %3, -4
  %33 = add i64 %32, %31
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nsw i64 %4, 1
  %38 = and i64 %37, 4294967294
  %39 = or disjoint i64 %38, 1
  %40 = icmp eq i64 %39, %36
  br label %41
41:
  %42 = phi i1 [ %40, %30 ], [ false, %25 ]
  %43 = icmp eq i64 %26, 1
  %44 = select i1 %42, i1 %43, i1 false
  %45 = zext i1 %44 to i64
  br label %72
46:
  %47 = phi i64 [ %70, %46 ], [ 14, %17 ]
  %48 = phi i64 [ %49, %46 ], [ 0, %17 ]
  %49 = add nuw nsw i64 %48, 1
  %50 = shl i64 %48, 2
  %51 = add i64 %50, %3
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = and i64 %54, 1
  %56 = icmp ne i64 %55, 0
  %57 = and i64 %54, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %54, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %54
  %64 = select i1 %59, i64 1, i64 %63
  %65 = icmp eq i64 %64, %47
  %66 = icmp eq i64 %64, 14
  %67 = or i1 %65, %66
  %68 = icmp eq i64 %47, 14
  %69 = select i1 %68, i64 %64, i64 255
  %70 = select i1 %67, i64 %47, i64 %69
  %71 = icmp eq i64 %4, %49
  br i1 %71, label %25, label %46
72:
  %73 = phi i64 [ %16, %10 ], [ %45, %41 ]
  %74 = phi i64 [ %5, %10 ], [ %26, %41 ]
  %75 = shl nsw i64 %4, 1
  %76 = or i64 %73, %75
  %77 = trunc i64 %76 to i32
  %78 = inttoptr i64 %8 to ptr
  store i32 %77, ptr %78, align 4
  %79 = trunc i64 %74 to i32
  %80 = add i64 %8, 4
  %81 = inttoptr i64 %80 to ptr
  store i32 %79, ptr %81, align 4
  %82 = icmp slt i64 %4, 1
  br i1 %82, label %85, label %83
83:
  %84 = add nsw i64 %8, 8
  br label %244
85:
  %86 = add nsw i64 %8, 256
  %87 = inttoptr i64 %86 to ptr
  tail call void @llvm.prefetch.p0(ptr %87, i32 0, i32 3, i32 1)
  %88 = ashr i64 %2, 1
  %89 = lshr i64 %6, 24
  %90 = add i64 %1, 120
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %89, 3
  %94 = add i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %1, 96
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = shl nuw nsw i64 %89, 7
  %101 = add nsw i64 %99, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %103, 1
  %105 = shl nsw i64 %104, 1
  %106 = add nsw i64 %96, -8
  %107 = shl nuw i64 1, %106
  %108 = icmp sgt i64 %105, %107
  br i1 %108, label %113, label %109
109:
  %110 = add i64 %1, 80
  %111 = inttoptr i64 %110 to ptr
  %112 = or disjoint i64 %93, 2048
  br label %209
113:
  %114 = shl i64 16, %96
  %115 = add i64 %1, 136
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp sgt i64 %114, %117
  br i1 %118, label %254, label %119
119:
  %120 = add i64 %1, 80
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = or disjoint i64 %93, 2048
  %124 = shl i64 %123, %106
  %125 = add nsw i64 %122, %124
  %126 = icmp eq i64 %106, 63
  %127 = select i1 %126, i64 0, i64 %107
  %128 = icmp sgt i64 %127, 0
  br i1 %128, label %129, label %150
129:
  %130 = add nsw i64 %96, -7
  %131 = shl i64 %123, %130
  %132 = shl nsw i64 -1, %130
  %133 = xor i64 %132, -1
  br label %173
134:
  %135 = load i64, ptr %121, align 8
  %136 = add nsw i64 %135, %131
  %137 = lshr i64 %179, 32
  %138 = and i64 %137, %133
  %139 = shl nuw nsw i64 %138, 3
  %140 = add i64 %136, %139
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %190, label %181
144:
  %145 = icmp eq i64 %175, %127
  br i1 %145, label %146, label %173
146:
  %147 = load i64, ptr %91, align 8
  %148 = add i64 %147, %93
  %149 = inttoptr i64 %148 to ptr
  br label %150
150:
  %151 = phi ptr [ %149, %146 ], [ %95, %119 ]
  %152 = atomicrmw add ptr %151, i64 1 acq_rel, align 8
  %153 = add nsw i64 %96, 1
  br label %192
154:
  %155 = add i64 %1, 88
  %156 = inttoptr i64 %155 to ptr
  store atomic i64 %207, ptr %156 release, align 8
  %157 = icmp sgt i64 %202, %96
  %158 = icmp sgt i64 %96, 12
  %159 = and i1 %158, %157
  br i1 %159, label %160, label %209
160:
  %161 = load i64, ptr %121, align 8
  %162 = shl i64 2048, %106
  %163 = add nsw i64 %161, %162
  %164 = add i64 %1, 152
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = shl i64 8, %96
  %168 = add i64 %1, 160
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = inttoptr i64 %166 to ptr
  %172 = tail call i64 %171(i64 %163, i64 %167, i64 %170)
  br label %209
173:
  %174 = phi i64 [ 0, %129 ], [ %175, %144 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 3
  %177 = add i64 %125, %176
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %144, label %134
181:
  %182 = phi i64 [ %184, %181 ], [ %138, %134 ]
  %183 = add nuw nsw i64 %182, 1
  %184 = and i64 %183, %133
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %136
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %190, label %181
190:
  %191 = phi ptr [ %141, %134 ], [ %187, %181 ]
  store atomic i64 %179, ptr %191 release, align 8
  br label %144
192:
  %193 = phi i64 [ %153, %150 ], [ %207, %192 ]
  %194 = phi i64 [ %153, %150 ], [ %202, %192 ]
  %195 = phi i64 [ 0, %150 ], [ %196, %192 ]
  %196 = add nuw nsw i64 %195, 1
  %197 = shl i64 %195, 3
  %198 = load i64, ptr %91, align 8
  %199 = add i64 %198, %197
  %200 = inttoptr i64 %199 to ptr
  %201 = load atomic i64, ptr %200 acquire, align 8
  %202 = tail call i64 @llvm.smin.i64(i64 %201, i64 %194)
  %203 = load i64, ptr %91, align 8
  %204 = add i64 %203, %197
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smax.i64(i64 %206, i64 %193)
  %208 = icmp eq i64 %196, 256
  br i1 %208, label %154, label %192
209:
  %210 = phi i64 [ %112, %109 ], [ %123, %154 ], [ %123, %160 ]
  %211 = phi ptr [ %111, %109 ], [ %121, %154 ], [ %121, %160 ]
  %212 = phi i64 [ %96, %109 ], [ %153, %154 ], [ %153, %160 ]
  %213 = load i64, ptr %98, align 8
  %214 = add nsw i64 %213, %100
  %215 = inttoptr i64 %214 to ptr
  store i64 %104, ptr %215, align 8
  %216 = load i64, ptr %211, align 8
  %217 = add nsw i64 %212, -8
  %218 = shl i64 %210, %217
  %219 = add nsw i64 %216, %218
  %220 = shl nuw i64 %6, 32
  %221 = or i64 %220, %88
  %222 = shl nsw i64 -1, %217
  %223 = xor i64 %222, -1
  %224 = lshr i64 %221, 32
  %225 = and i64 %224, %223
  %226 = shl nuw nsw i64 %225, 3
  %227 = add i64 %219, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %240, label %231
231:
  %232 = phi i64 [ %234, %231 ], [ %225, %209 ]
  %233 = add nuw nsw i64 %232, 1
  %234 = and i64 %233, %223
  %235 = shl i64 %234, 3
  %236 = add i64 %235, %219
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = icmp eq i64 %238, 0
  br i1 %239, label %240, label %231
240:
  %241 = phi ptr [ %228, %209 ], [ %237, %231 ]
  store atomic i64 %221, ptr %241 release, align 8
  br label %242
242:
  %243 = phi i64 [ %88, %240 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %243, ptr %0, align 8
  ret void
244:
  %245 = phi i64 [ 0, %83 ], [ %246, %244 ]
  %246 = add nuw nsw i64 %245, 1
  %247 = shl i64 %245, 2
  %248 = add i64 %247, %3
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = add i64 %84, %247
  %252 = inttoptr i64 %251 to ptr
  store i32 %250, ptr %252, align 4
  %253 = icmp eq i64 %246, %4
  br i1 %253, label %85, label %244
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %242
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %242
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define noundef i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  %16 = alloca i64, align 8
  %17 = alloca i64, align 8
  %18 = alloca i64, align 8
  %19 = alloca i64, align 8
  %20 = alloca i64, align 8
  %21 = alloca i64, align 8
  %22 = alloca i64, align 8
  %23 = alloca i64, align 8
  %24 = alloca i64, align 8
  %25 = alloca i64, align 8
  %26 = alloca i64, align 8
  %27 = alloca i64, align 8
  %28 = alloca i64, align 8
  %29 = alloca i64, align 8
  %30 = alloca i64, align 8
  %31 = alloca i64, align 8
  %32 = alloca i64, align 8
  %33 = alloca i64, align 8
  %34 = alloca i64, align 8
  %35 = alloca i64, align 8
  %36 = alloca i64, align 8
  %37 = alloca i64, align 8
  %38 = alloca i64, align 8
  %39 = add i64 %0, 32
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %41, 368
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %0, 48
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %41, 392
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp slt i64 %50, 1
  br i1 %51, label %1129, label %52
52:
  %53 = add i64 %41, 384
  %54 = inttoptr i64 %53 to ptr
  %55 = icmp eq i64 %3, 0
  %56 = add nsw i64 %0, 36471296
  %57 = add nsw i64 %0, 35947008
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  br label %2142
60:
  %61 = shl i64 %2150, 2
  %62 = and i64 %61, 17179869180
  %63 = add i64 %62, %1
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = zext i32 %65 to i64
  %67 = and i64 %66, 3
  %68 = icmp eq i64 %67, 0
  %69 = select i1 %55, i1 %68, i1 false
  br i1 %69, label %70, label %81
70:
  %71 = shl nuw nsw i64 %66, 1
  %72 = add nsw i64 %71, %2153
  %73 = inttoptr i64 %72 to ptr
  %74 = load i32, ptr %73, align 4
  %75 = icmp ult i32 %74, 10
  br i1 %75, label %81, label %76
76:
  %77 = load i64, ptr %46, align 8
  %78 = trunc i64 %2150 to i32
  %79 = inttoptr i64 %77 to ptr
  store i32 %78, ptr %79, align 4
  %80 = add nsw i64 %77, 4
  store i64 %80, ptr %46, align 8
  br label %2139
81:
  %82 = shl nsw i64 %2143, 1
  %83 = add nsw i64 %2153, %82
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = and i32 %85, -2
  %87 = icmp eq i32 %86, 2
  br i1 %87, label %88, label %97
88:
  %89 = add nsw i64 %83, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = zext i32 %91 to i64
  store i64 0, ptr %38, align 8
  %93 = add i64 %2153, 376
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp eq i64 %95, %92
  br i1 %96, label %1108, label %1034
97:
  %98 = or i64 %2143, 1
  %99 = xor i64 %66, -7046029254386353131
  %100 = xor i64 %98, -2960836687051489901
  %101 = zext i64 %99 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %101, %102
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = and i64 %106, 262128
  %108 = add nsw i64 %107, %56
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = shl i64 %98, 32
  %112 = or disjoint i64 %111, %66
  %113 = icmp eq i64 %110, %112
  br i1 %113, label %114, label %118
114:
  %115 = add i64 %108, 8
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  br label %2161
118:
  br i1 %55, label %119, label %124
119:
  %120 = add i64 %2153, 424
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp ne i64 %122, 0
  br label %124
124:
  %125 = phi i1 [ %123, %119 ], [ false, %118 ]
  %126 = and i64 %66, 7
  %127 = icmp eq i64 %126, 4
  br i1 %127, label %128, label %629
128:
  %129 = shl nuw nsw i64 %66, 1
  %130 = add nsw i64 %129, %2153
  %131 = inttoptr i64 %130 to ptr
  %132 = load i32, ptr %131, align 4
  %133 = lshr i32 %132, 1
  %134 = icmp eq i32 %133, 0
  br i1 %134, label %629, label %135
135:
  %136 = zext nneg i32 %133 to i64
  %137 = add i64 %130, 4
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = zext i32 %139 to i64
  %141 = shl nuw nsw i64 %140, 1
  %142 = shl nuw nsw i64 %136, 2
  %143 = add i64 %2153, 4
  %144 = add i64 %143, %142
  %145 = add i64 %144, %141
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 3
  %149 = icmp eq i32 %148, 0
  %150 = select i1 %149, i1 true, i1 %125
  br i1 %150, label %629, label %151
151:
  store i64 0, ptr %37, align 8
  %152 = or disjoint i64 %129, 4
  %153 = add i64 %152, %2153
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = zext i32 %155 to i64
  %157 = xor i64 %156, -7046029254386353131
  %158 = xor i64 %2143, -2960836687051489901
  %159 = zext i64 %157 to i128
  %160 = zext i64 %158 to i128
  %161 = mul nuw i128 %159, %160
  %162 = lshr i128 %161, 64
  %163 = xor i128 %162, %161
  %164 = trunc i128 %163 to i64
  %165 = and i64 %164, 262128
  %166 = add nsw i64 %165, %56
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = shl i64 %2143, 32
  %170 = or disjoint i64 %169, %156
  %171 = icmp eq i64 %168, %170
  br i1 %171, label %422, label %426
172:
  %173 = load i64, ptr %40, align 8
  %174 = shl i64 %570, 1
  %175 = and i64 %174, 8589934590
  %176 = load i64, ptr %46, align 8
  %177 = lshr i64 %570, 31
  %178 = and i64 %177, 8589934590
  %179 = add nsw i64 %173, %178
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = lshr i32 %181, 1
  %183 = zext nneg i32 %182 to i64
  %184 = add nsw i64 %179, 8
  %185 = add nuw nsw i64 %183, 7
  %186 = lshr i64 %185, 3
  %187 = icmp eq i64 %186, 0
  br i1 %187, label %573, label %587
188:
  %189 = phi i64 [ 0, %191 ], [ %338, %330 ]
  %190 = icmp eq i64 %602, %583
  br i1 %190, label %340, label %599
191:
  %192 = icmp slt i64 %600, 1
  br i1 %192, label %188, label %193
193:
  %194 = add i64 %585, %603
  %195 = inttoptr i64 %194 to ptr
  br label %605
196:
  %197 = add i64 %618, 4
  %198 = inttoptr i64 %197 to ptr
  %199 = load i32, ptr %198, align 4
  %200 = zext i32 %199 to i64
  %201 = shl nuw nsw i64 %200, 1
  %202 = shl i64 %245, 2
  %203 = add i64 %616, 8
  %204 = add i64 %203, %202
  %205 = add i64 %204, %201
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  br label %208
208:
  %209 = phi i32 [ %207, %196 ], [ %615, %244 ]
  %210 = zext i32 %209 to i64
  %211 = add i64 %616, %152
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = zext i32 %213 to i64
  store i64 0, ptr %33, align 8
  call fastcc void @2(ptr %33, i64 %0, i64 %214, i64 %210)
  %215 = load i64, ptr %33, align 8
  %216 = tail call i64 @llvm.smax.i64(i64 %215, i64 0)
  %217 = load i64, ptr %40, align 8
  %218 = shl i64 %216, 2
  %219 = add i64 %586, %217
  %220 = add i64 %219, %218
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = zext i32 %222 to i64
  store i64 0, ptr %32, align 8
  %224 = add i64 %217, 376
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = icmp eq i64 %226, %614
  br i1 %227, label %626, label %247
228:
  %229 = phi i64 [ 0, %605 ], [ %242, %241 ]
  %230 = shl nsw i64 %229, 2
  %231 = add nsw i64 %619, %230
  %232 = inttoptr i64 %231 to ptr
  %233 = load <8 x i32>, ptr %232, align 4
  %234 = icmp eq <8 x i32> %233, %625
  %235 = bitcast <8 x i1> %234 to i8
  %236 = icmp eq i8 %235, 0
  br i1 %236, label %241, label %237
237:
  %238 = tail call i8 @llvm.cttz.i8(i8 %235, i1 true)
  %239 = zext nneg i8 %238 to i64
  %240 = or disjoint i64 %229, %239
  br label %244
241:
  %242 = add nuw nsw i64 %229, 8
  %243 = icmp samesign ult i64 %242, %623
  br i1 %243, label %228, label %244
244:
  %245 = phi i64 [ %240, %237 ], [ %242, %241 ]
  %246 = icmp slt i64 %245, %623
  br i1 %246, label %196, label %208
247:
  %248 = and i64 %223, 3
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %278, label %250
250:
  %251 = and i64 %223, 1
  %252 = icmp ne i64 %251, 0
  %253 = and i64 %223, 254
  %254 = icmp samesign ult i64 %253, 14
  %255 = select i1 %252, i1 true, i1 %254
  br i1 %255, label %626, label %256
256:
  %257 = add nsw i64 %217, %617
  %258 = add i64 %257, 4
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = zext i32 %260 to i64
  %262 = shl nuw nsw i64 %261, 1
  %263 = add nsw i64 %262, %217
  %264 = add nsw i64 %263, 8
  %265 = inttoptr i64 %263 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = lshr i32 %266, 1
  %268 = zext nneg i32 %267 to i64
  %269 = insertelement <8 x i32> poison, i32 %222, i64 0
  %270 = shufflevector <8 x i32> %269, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %298
271:
  %272 = add nsw i64 %257, 8
  %273 = shl i64 %315, 2
  %274 = add i64 %272, %273
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = zext i32 %276 to i64
  br label %317
278:
  %279 = xor i64 %223, -7046029254386353131
  %280 = xor i64 %614, -2960836687051489901
  %281 = zext i64 %279 to i128
  %282 = zext i64 %280 to i128
  %283 = mul nuw i128 %281, %282
  %284 = lshr i128 %283, 64
  %285 = xor i128 %284, %283
  %286 = trunc i128 %285 to i64
  %287 = and i64 %286, 524272
  %288 = add nsw i64 %287, %57
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = shl nuw i64 %614, 32
  %292 = or disjoint i64 %291, %223
  %293 = icmp eq i64 %290, %292
  br i1 %293, label %294, label %320
294:
  %295 = add i64 %288, 8
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  br label %317
298:
  %299 = phi i64 [ 0, %256 ], [ %312, %311 ]
  %300 = shl nsw i64 %299, 2
  %301 = add nsw i64 %264, %300
  %302 = inttoptr i64 %301 to ptr
  %303 = load <8 x i32>, ptr %302, align 4
  %304 = icmp eq <8 x i32> %303, %270
  %305 = bitcast <8 x i1> %304 to i8
  %306 = icmp eq i8 %305, 0
  br i1 %306, label %311, label %307
307:
  %308 = tail call i8 @llvm.cttz.i8(i8 %305, i1 true)
  %309 = zext nneg i8 %308 to i64
  %310 = or disjoint i64 %299, %309
  br label %314
311:
  %312 = add nuw nsw i64 %299, 8
  %313 = icmp samesign ult i64 %312, %268
  br i1 %313, label %298, label %314
314:
  %315 = phi i64 [ %310, %307 ], [ %312, %311 ]
  %316 = icmp slt i64 %315, %268
  br i1 %316, label %271, label %317
317:
  %318 = phi i64 [ %223, %314 ], [ %297, %294 ], [ %277, %271 ]
  %319 = icmp eq i64 %318, 0
  br i1 %319, label %320, label %626
320:
  call fastcc void @5(ptr %32, i64 %0, i64 %223, i64 %614)
  %321 = load i64, ptr %32, align 8
  br label %626
322:
  store i64 0, ptr %31, align 8
  br i1 %55, label %323, label %325
323:
  %324 = icmp slt i64 %627, %607
  br i1 %324, label %329, label %330
325:
  %326 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %31, i64 %0, i64 %627, i64 %607)
  %327 = load i64, ptr %31, align 8
  store i64 %326, ptr %59, align 8
  %328 = icmp sgt i64 %327, -1
  br i1 %328, label %330, label %329
329:
  br label %330
330:
  %331 = phi i64 [ %627, %329 ], [ %607, %325 ], [ %607, %323 ]
  %332 = phi i64 [ 0, %329 ], [ %606, %325 ], [ %606, %323 ]
  %333 = shl i64 %332, 2
  %334 = add i64 %333, %176
  %335 = inttoptr i64 %334 to ptr
  store i32 %613, ptr %335, align 4
  %336 = icmp eq i64 %627, %331
  %337 = zext i1 %336 to i64
  %338 = add nsw i64 %332, %337
  %339 = icmp eq i64 %609, %600
  br i1 %339, label %188, label %605
340:
  %341 = phi i64 [ 1, %599 ], [ %189, %188 ]
  %342 = load i64, ptr %40, align 8
  br label %343
343:
  %344 = phi i64 [ %576, %573 ], [ %342, %340 ]
  %345 = phi i64 [ %183, %573 ], [ %341, %340 ]
  %346 = inttoptr i64 %176 to ptr
  %347 = load i32, ptr %346, align 4
  %348 = zext i32 %347 to i64
  store i64 0, ptr %30, align 8
  %349 = add i64 %344, 376
  %350 = inttoptr i64 %349 to ptr
  %351 = load i64, ptr %350, align 8
  %352 = icmp eq i64 %351, %348
  br i1 %352, label %1112, label %353
353:
  br i1 %68, label %380, label %354
354:
  %355 = and i64 %66, 252
  %356 = icmp samesign ult i64 %355, 14
  br i1 %356, label %1112, label %357
357:
  %358 = shl nuw nsw i64 %348, 1
  %359 = add nsw i64 %358, %344
  %360 = add i64 %359, 4
  %361 = inttoptr i64 %360 to ptr
  %362 = load i32, ptr %361, align 4
  %363 = zext i32 %362 to i64
  %364 = shl nuw nsw i64 %363, 1
  %365 = add nsw i64 %364, %344
  %366 = add nsw i64 %365, 8
  %367 = inttoptr i64 %365 to ptr
  %368 = load i32, ptr %367, align 4
  %369 = lshr i32 %368, 1
  %370 = zext nneg i32 %369 to i64
  %371 = insertelement <8 x i32> poison, i32 %65, i64 0
  %372 = shufflevector <8 x i32> %371, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %398
373:
  %374 = add nsw i64 %359, 8
  %375 = shl i64 %415, 2
  %376 = add i64 %374, %375
  %377 = inttoptr i64 %376 to ptr
  %378 = load i32, ptr %377, align 4
  %379 = zext i32 %378 to i64
  br label %417
380:
  %381 = xor i64 %348, -2960836687051489901
  %382 = zext i64 %381 to i128
  %383 = mul nuw i128 %382, %101
  %384 = lshr i128 %383, 64
  %385 = xor i128 %384, %383
  %386 = trunc i128 %385 to i64
  %387 = and i64 %386, 524272
  %388 = add nsw i64 %387, %57
  %389 = inttoptr i64 %388 to ptr
  %390 = load i64, ptr %389, align 8
  %391 = shl nuw i64 %348, 32
  %392 = or disjoint i64 %391, %66
  %393 = icmp eq i64 %390, %392
  br i1 %393, label %394, label %420
394:
  %395 = add i64 %388, 8
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  br label %417
398:
  %399 = phi i64 [ 0, %357 ], [ %412, %411 ]
  %400 = shl nsw i64 %399, 2
  %401 = add nsw i64 %366, %400
  %402 = inttoptr i64 %401 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp eq <8 x i32> %403, %372
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %411, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %399, %409
  br label %414
411:
  %412 = add nuw nsw i64 %399, 8
  %413 = icmp samesign ult i64 %412, %370
  br i1 %413, label %398, label %414
414:
  %415 = phi i64 [ %410, %407 ], [ %412, %411 ]
  %416 = icmp slt i64 %415, %370
  br i1 %416, label %373, label %417
417:
  %418 = phi i64 [ %66, %414 ], [ %397, %394 ], [ %379, %373 ]
  %419 = icmp eq i64 %418, 0
  br i1 %419, label %420, label %1112
420:
  call fastcc void @5(ptr %30, i64 %0, i64 %66, i64 %348)
  %421 = load i64, ptr %30, align 8
  br label %1112
422:
  %423 = add i64 %166, 8
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  br label %569
426:
  store i64 0, ptr %36, align 8
  %427 = load i64, ptr %46, align 8
  %428 = lshr i32 %85, 1
  %429 = icmp eq i32 %428, 0
  br i1 %429, label %468, label %430
430:
  %431 = zext nneg i32 %428 to i64
  %432 = add i64 %82, 8
  %433 = and i64 %156, 3
  %434 = icmp eq i64 %433, 0
  %435 = and i64 %156, 1
  %436 = icmp ne i64 %435, 0
  %437 = and i64 %156, 254
  %438 = icmp samesign ult i64 %437, 14
  %439 = select i1 %436, i1 true, i1 %438
  %440 = insertelement <8 x i32> poison, i32 %155, i64 0
  %441 = shufflevector <8 x i32> %440, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %478
442:
  store i64 0, ptr %34, align 8
  br i1 %55, label %443, label %445
443:
  %444 = icmp slt i64 %559, %479
  br i1 %444, label %449, label %450
445:
  %446 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %34, i64 %0, i64 %559, i64 %479)
  %447 = load i64, ptr %34, align 8
  store i64 %446, ptr %59, align 8
  %448 = icmp sgt i64 %447, -1
  br i1 %448, label %450, label %449
449:
  store i64 %427, ptr %46, align 8
  br label %450
450:
  %451 = phi i64 [ %559, %449 ], [ %479, %445 ], [ %479, %443 ]
  %452 = icmp eq i64 %559, %451
  br i1 %452, label %453, label %457
453:
  %454 = load i64, ptr %46, align 8
  %455 = inttoptr i64 %454 to ptr
  store i32 %487, ptr %455, align 4
  %456 = add nsw i64 %454, 4
  store i64 %456, ptr %46, align 8
  br label %457
457:
  %458 = icmp eq i64 %481, %431
  br i1 %458, label %459, label %478
459:
  %460 = load i64, ptr %46, align 8
  %461 = load i64, ptr %40, align 8
  %462 = add nsw i64 %461, %82
  %463 = inttoptr i64 %462 to ptr
  %464 = load i32, ptr %463, align 4
  %465 = lshr i32 %464, 1
  %466 = zext nneg i32 %465 to i64
  %467 = shl nuw nsw i64 %466, 2
  br label %468
468:
  %469 = phi i64 [ %467, %459 ], [ 0, %426 ]
  %470 = phi i64 [ %460, %459 ], [ %427, %426 ]
  %471 = phi i64 [ %451, %459 ], [ 0, %426 ]
  %472 = sub nsw i64 %470, %427
  %473 = icmp eq i64 %472, %469
  br i1 %473, label %474, label %475
474:
  store i64 %427, ptr %46, align 8
  br label %561
475:
  store i64 0, ptr %36, align 8
  call fastcc void @6(ptr %36, i64 %0, i64 %427, i64 0)
  %476 = load i64, ptr %36, align 8
  %477 = shl i64 %476, 32
  br label %561
478:
  %479 = phi i64 [ 0, %430 ], [ %451, %457 ]
  %480 = phi i64 [ 0, %430 ], [ %481, %457 ]
  %481 = add nuw nsw i64 %480, 1
  %482 = load i64, ptr %40, align 8
  %483 = shl i64 %480, 2
  %484 = add i64 %432, %483
  %485 = add i64 %484, %482
  %486 = inttoptr i64 %485 to ptr
  %487 = load i32, ptr %486, align 4
  %488 = zext i32 %487 to i64
  store i64 0, ptr %35, align 8
  %489 = add i64 %482, 376
  %490 = inttoptr i64 %489 to ptr
  %491 = load i64, ptr %490, align 8
  %492 = icmp eq i64 %491, %488
  br i1 %492, label %558, label %493
493:
  br i1 %434, label %516, label %494
494:
  br i1 %439, label %558, label %495
495:
  %496 = shl nuw nsw i64 %488, 1
  %497 = add nsw i64 %496, %482
  %498 = add i64 %497, 4
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = zext i32 %500 to i64
  %502 = shl nuw nsw i64 %501, 1
  %503 = add nsw i64 %502, %482
  %504 = add nsw i64 %503, 8
  %505 = inttoptr i64 %503 to ptr
  %506 = load i32, ptr %505, align 4
  %507 = lshr i32 %506, 1
  %508 = zext nneg i32 %507 to i64
  br label %534
509:
  %510 = add nsw i64 %497, 8
  %511 = shl i64 %551, 2
  %512 = add i64 %510, %511
  %513 = inttoptr i64 %512 to ptr
  %514 = load i32, ptr %513, align 4
  %515 = zext i32 %514 to i64
  br label %553
516:
  %517 = xor i64 %488, -2960836687051489901
  %518 = zext i64 %517 to i128
  %519 = mul nuw i128 %518, %159
  %520 = lshr i128 %519, 64
  %521 = xor i128 %520, %519
  %522 = trunc i128 %521 to i64
  %523 = and i64 %522, 524272
  %524 = add nsw i64 %523, %57
  %525 = inttoptr i64 %524 to ptr
  %526 = load i64, ptr %525, align 8
  %527 = shl nuw i64 %488, 32
  %528 = or disjoint i64 %527, %156
  %529 = icmp eq i64 %526, %528
  br i1 %529, label %530, label %556
530:
  %531 = add i64 %524, 8
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  br label %553
534:
  %535 = phi i64 [ 0, %495 ], [ %548, %547 ]
  %536 = shl nsw i64 %535, 2
  %537 = add nsw i64 %504, %536
  %538 = inttoptr i64 %537 to ptr
  %539 = load <8 x i32>, ptr %538, align 4
  %540 = icmp eq <8 x i32> %539, %441
  %541 = bitcast <8 x i1> %540 to i8
  %542 = icmp eq i8 %541, 0
  br i1 %542, label %547, label %543
543:
  %544 = tail call i8 @llvm.cttz.i8(i8 %541, i1 true)
  %545 = zext nneg i8 %544 to i64
  %546 = or disjoint i64 %535, %545
  br label %550
547:
  %548 = add nuw nsw i64 %535, 8
  %549 = icmp samesign ult i64 %548, %508
  br i1 %549, label %534, label %550
550:
  %551 = phi i64 [ %546, %543 ], [ %548, %547 ]
  %552 = icmp slt i64 %551, %508
  br i1 %552, label %509, label %553
553:
  %554 = phi i64 [ %156, %550 ], [ %533, %530 ], [ %515, %509 ]
  %555 = icmp eq i64 %554, 0
  br i1 %555, label %556, label %558
556:
  call fastcc void @5(ptr %35, i64 %0, i64 %156, i64 %488)
  %557 = load i64, ptr %35, align 8
  br label %558
558:
  %559 = phi i64 [ %156, %478 ], [ %554, %553 ], [ %557, %556 ], [ %156, %494 ]
  %560 = icmp eq i64 %480, 0
  br i1 %560, label %449, label %442
561:
  %562 = phi i64 [ %477, %475 ], [ %169, %474 ]
  %563 = load i64, ptr %59, align 8
  %564 = icmp eq i64 %563, 0
  br i1 %564, label %565, label %2161
565:
  %566 = or i64 %562, %471
  store i64 %170, ptr %167, align 8
  %567 = add i64 %166, 8
  %568 = inttoptr i64 %567 to ptr
  store i64 %566, ptr %568, align 8
  br label %569
569:
  %570 = phi i64 [ %566, %565 ], [ %425, %422 ]
  %571 = load i64, ptr %59, align 8
  %572 = icmp eq i64 %571, 0
  br i1 %572, label %172, label %2161
573:
  %574 = shl nuw nsw i64 %183, 2
  %575 = add nsw i64 %574, %176
  store i64 %575, ptr %46, align 8
  %576 = load i64, ptr %40, align 8
  %577 = add nsw i64 %576, %129
  %578 = inttoptr i64 %577 to ptr
  %579 = load i32, ptr %578, align 4
  %580 = lshr i32 %579, 1
  %581 = icmp eq i32 %580, 0
  br i1 %581, label %343, label %582
582:
  %583 = zext nneg i32 %580 to i64
  %584 = add nuw nsw i64 %175, 8
  %585 = add i64 %584, %173
  %586 = add nuw nsw i64 %129, 8
  br label %599
587:
  %588 = phi i64 [ %590, %587 ], [ %186, %172 ]
  %589 = phi i64 [ %591, %587 ], [ 0, %172 ]
  %590 = add nsw i64 %588, -1
  %591 = add nuw nsw i64 %589, 8
  %592 = shl nsw i64 %589, 2
  %593 = add nsw i64 %184, %592
  %594 = add nsw i64 %592, %176
  %595 = inttoptr i64 %593 to ptr
  %596 = load <8 x i32>, ptr %595, align 4
  %597 = inttoptr i64 %594 to ptr
  store <8 x i32> %596, ptr %597, align 4
  %598 = icmp samesign ugt i64 %588, 1
  br i1 %598, label %587, label %573
599:
  %600 = phi i64 [ %183, %582 ], [ %189, %188 ]
  %601 = phi i64 [ 0, %582 ], [ %602, %188 ]
  %602 = add nuw nsw i64 %601, 1
  %603 = shl i64 %601, 2
  %604 = icmp eq i64 %600, 1
  br i1 %604, label %340, label %191
605:
  %606 = phi i64 [ 0, %193 ], [ %338, %330 ]
  %607 = phi i64 [ 0, %193 ], [ %331, %330 ]
  %608 = phi i64 [ 0, %193 ], [ %609, %330 ]
  %609 = add nuw nsw i64 %608, 1
  %610 = shl i64 %608, 2
  %611 = add i64 %610, %176
  %612 = inttoptr i64 %611 to ptr
  %613 = load i32, ptr %612, align 4
  %614 = zext i32 %613 to i64
  %615 = load i32, ptr %195, align 4
  %616 = load i64, ptr %40, align 8
  %617 = shl nuw nsw i64 %614, 1
  %618 = add nsw i64 %616, %617
  %619 = add nsw i64 %618, 8
  %620 = inttoptr i64 %618 to ptr
  %621 = load i32, ptr %620, align 4
  %622 = lshr i32 %621, 1
  %623 = zext nneg i32 %622 to i64
  %624 = insertelement <8 x i32> poison, i32 %615, i64 0
  %625 = shufflevector <8 x i32> %624, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %228
626:
  %627 = phi i64 [ %223, %208 ], [ %318, %317 ], [ %321, %320 ], [ %223, %250 ]
  %628 = icmp eq i64 %608, 0
  br i1 %628, label %329, label %322
629:
  br i1 %68, label %630, label %892
630:
  %631 = shl nuw nsw i64 %66, 1
  %632 = add nsw i64 %631, %2153
  %633 = inttoptr i64 %632 to ptr
  %634 = load i32, ptr %633, align 4
  %635 = icmp ult i32 %634, 10
  br i1 %635, label %892, label %639
636:
  %637 = and i32 %634, 1
  %638 = icmp eq i32 %637, 0
  br i1 %638, label %642, label %892
639:
  br i1 %127, label %636, label %640
640:
  %641 = icmp eq i64 %126, 0
  br i1 %641, label %651, label %642
642:
  %643 = add i64 %632, 4
  %644 = inttoptr i64 %643 to ptr
  %645 = load i32, ptr %644, align 4
  %646 = zext i32 %645 to i64
  %647 = shl nuw nsw i64 %646, 1
  %648 = add nsw i64 %647, %2153
  %649 = inttoptr i64 %648 to ptr
  %650 = load i32, ptr %649, align 4
  br label %651
651:
  %652 = phi i32 [ %634, %640 ], [ %650, %642 ]
  %653 = phi i64 [ %631, %640 ], [ %647, %642 ]
  %654 = load i64, ptr %46, align 8
  %655 = lshr i32 %652, 1
  %656 = icmp eq i32 %655, 0
  br i1 %656, label %717, label %657
657:
  %658 = zext nneg i32 %655 to i64
  %659 = add nuw nsw i64 %653, 8
  %660 = xor i64 %2143, -2960836687051489901
  %661 = zext i64 %660 to i128
  %662 = shl i64 %2143, 32
  %663 = add i64 %82, 8
  br label %664
664:
  %665 = phi i64 [ 0, %657 ], [ %715, %714 ]
  %666 = phi i64 [ 0, %657 ], [ %667, %714 ]
  %667 = add nuw nsw i64 %666, 1
  %668 = load i64, ptr %40, align 8
  %669 = shl i64 %666, 2
  %670 = add nuw nsw i64 %659, %669
  %671 = add i64 %670, %668
  %672 = inttoptr i64 %671 to ptr
  %673 = load i32, ptr %672, align 4
  %674 = zext i32 %673 to i64
  %675 = xor i64 %674, -7046029254386353131
  %676 = zext i64 %675 to i128
  %677 = mul nuw i128 %676, %661
  %678 = lshr i128 %677, 64
  %679 = xor i128 %678, %677
  %680 = trunc i128 %679 to i64
  %681 = and i64 %680, 262128
  %682 = add nsw i64 %681, %56
  %683 = inttoptr i64 %682 to ptr
  %684 = load i64, ptr %683, align 8
  %685 = or disjoint i64 %662, %674
  %686 = icmp eq i64 %684, %685
  br i1 %686, label %724, label %728
687:
  store i64 0, ptr %25, align 8
  br i1 %55, label %688, label %690
688:
  %689 = icmp samesign ult i64 %875, %665
  br i1 %689, label %694, label %695
690:
  %691 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %25, i64 %0, i64 %875, i64 %665)
  %692 = load i64, ptr %25, align 8
  store i64 %691, ptr %59, align 8
  %693 = icmp sgt i64 %692, -1
  br i1 %693, label %695, label %694
694:
  store i64 %654, ptr %46, align 8
  br label %699
695:
  %696 = icmp eq i64 %875, %665
  br i1 %696, label %697, label %714
697:
  %698 = load i64, ptr %46, align 8
  br label %699
699:
  %700 = phi i64 [ %654, %694 ], [ %698, %697 ]
  %701 = phi i64 [ %875, %694 ], [ %665, %697 ]
  %702 = load i64, ptr %40, align 8
  %703 = lshr i64 %874, 31
  %704 = and i64 %703, 8589934590
  %705 = add nsw i64 %702, %704
  %706 = add nsw i64 %705, 8
  %707 = inttoptr i64 %705 to ptr
  %708 = load i32, ptr %707, align 4
  %709 = lshr i32 %708, 1
  %710 = zext nneg i32 %709 to i64
  %711 = add nuw nsw i64 %710, 7
  %712 = lshr i64 %711, 3
  %713 = icmp eq i64 %712, 0
  br i1 %713, label %877, label %880
714:
  %715 = phi i64 [ %701, %877 ], [ %665, %695 ]
  %716 = icmp eq i64 %667, %658
  br i1 %716, label %717, label %664
717:
  store i64 0, ptr %29, align 8
  call fastcc void @7(ptr %29, i64 %0, i64 %654, i64 1)
  %718 = load i64, ptr %29, align 8
  %719 = load i64, ptr %40, align 8
  %720 = shl nsw i64 %718, 1
  %721 = add nsw i64 %719, %720
  %722 = inttoptr i64 %721 to ptr
  %723 = load i32, ptr %722, align 4
  br label %892
724:
  %725 = add i64 %682, 8
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  br label %873
728:
  store i64 0, ptr %28, align 8
  %729 = load i64, ptr %46, align 8
  %730 = add nsw i64 %668, %82
  %731 = inttoptr i64 %730 to ptr
  %732 = load i32, ptr %731, align 4
  %733 = lshr i32 %732, 1
  %734 = icmp eq i32 %733, 0
  br i1 %734, label %772, label %735
735:
  %736 = zext nneg i32 %733 to i64
  %737 = and i64 %674, 3
  %738 = icmp eq i64 %737, 0
  %739 = and i64 %674, 1
  %740 = icmp ne i64 %739, 0
  %741 = and i64 %674, 254
  %742 = icmp samesign ult i64 %741, 14
  %743 = select i1 %740, i1 true, i1 %742
  %744 = insertelement <8 x i32> poison, i32 %673, i64 0
  %745 = shufflevector <8 x i32> %744, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %782
746:
  store i64 0, ptr %26, align 8
  br i1 %55, label %747, label %749
747:
  %748 = icmp slt i64 %863, %783
  br i1 %748, label %753, label %754
749:
  %750 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %26, i64 %0, i64 %863, i64 %783)
  %751 = load i64, ptr %26, align 8
  store i64 %750, ptr %59, align 8
  %752 = icmp sgt i64 %751, -1
  br i1 %752, label %754, label %753
753:
  store i64 %729, ptr %46, align 8
  br label %754
754:
  %755 = phi i64 [ %863, %753 ], [ %783, %749 ], [ %783, %747 ]
  %756 = icmp eq i64 %863, %755
  br i1 %756, label %757, label %761
757:
  %758 = load i64, ptr %46, align 8
  %759 = inttoptr i64 %758 to ptr
  store i32 %791, ptr %759, align 4
  %760 = add nsw i64 %758, 4
  store i64 %760, ptr %46, align 8
  br label %761
761:
  %762 = icmp eq i64 %785, %736
  br i1 %762, label %763, label %782
763:
  %764 = load i64, ptr %46, align 8
  %765 = load i64, ptr %40, align 8
  %766 = add nsw i64 %765, %82
  %767 = inttoptr i64 %766 to ptr
  %768 = load i32, ptr %767, align 4
  %769 = lshr i32 %768, 1
  %770 = zext nneg i32 %769 to i64
  %771 = shl nuw nsw i64 %770, 2
  br label %772
772:
  %773 = phi i64 [ %771, %763 ], [ 0, %728 ]
  %774 = phi i64 [ %764, %763 ], [ %729, %728 ]
  %775 = phi i64 [ %755, %763 ], [ 0, %728 ]
  %776 = sub nsw i64 %774, %729
  %777 = icmp eq i64 %776, %773
  br i1 %777, label %778, label %779
778:
  store i64 %729, ptr %46, align 8
  br label %865
779:
  store i64 0, ptr %28, align 8
  call fastcc void @6(ptr %28, i64 %0, i64 %729, i64 0)
  %780 = load i64, ptr %28, align 8
  %781 = shl i64 %780, 32
  br label %865
782:
  %783 = phi i64 [ 0, %735 ], [ %755, %761 ]
  %784 = phi i64 [ 0, %735 ], [ %785, %761 ]
  %785 = add nuw nsw i64 %784, 1
  %786 = load i64, ptr %40, align 8
  %787 = shl i64 %784, 2
  %788 = add i64 %663, %787
  %789 = add i64 %788, %786
  %790 = inttoptr i64 %789 to ptr
  %791 = load i32, ptr %790, align 4
  %792 = zext i32 %791 to i64
  store i64 0, ptr %27, align 8
  %793 = add i64 %786, 376
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = icmp eq i64 %795, %792
  br i1 %796, label %862, label %797
797:
  br i1 %738, label %820, label %798
798:
  br i1 %743, label %862, label %799
799:
  %800 = shl nuw nsw i64 %792, 1
  %801 = add nsw i64 %800, %786
  %802 = add i64 %801, 4
  %803 = inttoptr i64 %802 to ptr
  %804 = load i32, ptr %803, align 4
  %805 = zext i32 %804 to i64
  %806 = shl nuw nsw i64 %805, 1
  %807 = add nsw i64 %806, %786
  %808 = add nsw i64 %807, 8
  %809 = inttoptr i64 %807 to ptr
  %810 = load i32, ptr %809, align 4
  %811 = lshr i32 %810, 1
  %812 = zext nneg i32 %811 to i64
  br label %838
813:
  %814 = add nsw i64 %801, 8
  %815 = shl i64 %855, 2
  %816 = add i64 %814, %815
  %817 = inttoptr i64 %816 to ptr
  %818 = load i32, ptr %817, align 4
  %819 = zext i32 %818 to i64
  br label %857
820:
  %821 = xor i64 %792, -2960836687051489901
  %822 = zext i64 %821 to i128
  %823 = mul nuw i128 %822, %676
  %824 = lshr i128 %823, 64
  %825 = xor i128 %824, %823
  %826 = trunc i128 %825 to i64
  %827 = and i64 %826, 524272
  %828 = add nsw i64 %827, %57
  %829 = inttoptr i64 %828 to ptr
  %830 = load i64, ptr %829, align 8
  %831 = shl nuw i64 %792, 32
  %832 = or disjoint i64 %831, %674
  %833 = icmp eq i64 %830, %832
  br i1 %833, label %834, label %860
834:
  %835 = add i64 %828, 8
  %836 = inttoptr i64 %835 to ptr
  %837 = load i64, ptr %836, align 8
  br label %857
838:
  %839 = phi i64 [ 0, %799 ], [ %852, %851 ]
  %840 = shl nsw i64 %839, 2
  %841 = add nsw i64 %808, %840
  %842 = inttoptr i64 %841 to ptr
  %843 = load <8 x i32>, ptr %842, align 4
  %844 = icmp eq <8 x i32> %843, %745
  %845 = bitcast <8 x i1> %844 to i8
  %846 = icmp eq i8 %845, 0
  br i1 %846, label %851, label %847
847:
  %848 = tail call i8 @llvm.cttz.i8(i8 %845, i1 true)
  %849 = zext nneg i8 %848 to i64
  %850 = or disjoint i64 %839, %849
  br label %854
851:
  %852 = add nuw nsw i64 %839, 8
  %853 = icmp samesign ult i64 %852, %812
  br i1 %853, label %838, label %854
854:
  %855 = phi i64 [ %850, %847 ], [ %852, %851 ]
  %856 = icmp slt i64 %855, %812
  br i1 %856, label %813, label %857
857:
  %858 = phi i64 [ %674, %854 ], [ %837, %834 ], [ %819, %813 ]
  %859 = icmp eq i64 %858, 0
  br i1 %859, label %860, label %862
860:
  call fastcc void @5(ptr %27, i64 %0, i64 %674, i64 %792)
  %861 = load i64, ptr %27, align 8
  br label %862
862:
  %863 = phi i64 [ %674, %782 ], [ %858, %857 ], [ %861, %860 ], [ %674, %798 ]
  %864 = icmp eq i64 %784, 0
  br i1 %864, label %753, label %746
865:
  %866 = phi i64 [ %781, %779 ], [ %662, %778 ]
  %867 = or i64 %866, %775
  %868 = load i64, ptr %59, align 8
  %869 = icmp eq i64 %868, 0
  br i1 %869, label %870, label %873
870:
  store i64 %685, ptr %683, align 8
  %871 = add i64 %682, 8
  %872 = inttoptr i64 %871 to ptr
  store i64 %867, ptr %872, align 8
  br label %873
873:
  %874 = phi i64 [ %727, %724 ], [ %867, %870 ], [ %867, %865 ]
  %875 = and i64 %874, 4294967295
  %876 = icmp eq i64 %666, 0
  br i1 %876, label %694, label %687
877:
  %878 = shl nuw nsw i64 %710, 2
  %879 = add nsw i64 %878, %700
  store i64 %879, ptr %46, align 8
  br label %714
880:
  %881 = phi i64 [ %883, %880 ], [ %712, %699 ]
  %882 = phi i64 [ %884, %880 ], [ 0, %699 ]
  %883 = add nsw i64 %881, -1
  %884 = add nuw nsw i64 %882, 8
  %885 = shl nsw i64 %882, 2
  %886 = add nsw i64 %706, %885
  %887 = add nsw i64 %885, %700
  %888 = inttoptr i64 %886 to ptr
  %889 = load <8 x i32>, ptr %888, align 4
  %890 = inttoptr i64 %887 to ptr
  store <8 x i32> %889, ptr %890, align 4
  %891 = icmp samesign ugt i64 %881, 1
  br i1 %891, label %880, label %877
892:
  %893 = phi i32 [ %85, %629 ], [ %723, %717 ], [ %85, %636 ], [ %85, %630 ]
  %894 = phi ptr [ %84, %629 ], [ %722, %717 ], [ %84, %636 ], [ %84, %630 ]
  %895 = phi i64 [ %82, %629 ], [ %720, %717 ], [ %82, %636 ], [ %82, %630 ]
  %896 = phi i64 [ %2143, %629 ], [ %718, %717 ], [ %2143, %636 ], [ %2143, %630 ]
  store i64 0, ptr %24, align 8
  %897 = load i64, ptr %46, align 8
  %898 = lshr i32 %893, 1
  %899 = icmp eq i32 %898, 0
  br i1 %899, label %932, label %900
900:
  %901 = zext nneg i32 %898 to i64
  %902 = add i64 %895, 8
  %903 = and i64 %66, 1
  %904 = icmp ne i64 %903, 0
  %905 = and i64 %66, 254
  %906 = icmp samesign ult i64 %905, 14
  %907 = select i1 %904, i1 true, i1 %906
  %908 = insertelement <8 x i32> poison, i32 %65, i64 0
  %909 = shufflevector <8 x i32> %908, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %945
910:
  store i64 0, ptr %22, align 8
  br i1 %55, label %911, label %913
911:
  %912 = icmp slt i64 %1026, %946
  br i1 %912, label %917, label %918
913:
  %914 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %22, i64 %0, i64 %1026, i64 %946)
  %915 = load i64, ptr %22, align 8
  store i64 %914, ptr %59, align 8
  %916 = icmp sgt i64 %915, -1
  br i1 %916, label %918, label %917
917:
  store i64 %897, ptr %46, align 8
  br label %918
918:
  %919 = phi i64 [ %1026, %917 ], [ %946, %913 ], [ %946, %911 ]
  %920 = icmp eq i64 %1026, %919
  br i1 %920, label %921, label %925
921:
  %922 = load i64, ptr %46, align 8
  %923 = inttoptr i64 %922 to ptr
  store i32 %954, ptr %923, align 4
  %924 = add nsw i64 %922, 4
  store i64 %924, ptr %46, align 8
  br label %925
925:
  %926 = icmp eq i64 %948, %901
  br i1 %926, label %927, label %945
927:
  %928 = load i64, ptr %46, align 8
  %929 = load i64, ptr %40, align 8
  %930 = add nsw i64 %929, %895
  %931 = inttoptr i64 %930 to ptr
  br label %932
932:
  %933 = phi ptr [ %931, %927 ], [ %894, %892 ]
  %934 = phi i64 [ %928, %927 ], [ %897, %892 ]
  %935 = phi i64 [ %919, %927 ], [ 0, %892 ]
  %936 = sub nsw i64 %934, %897
  %937 = load i32, ptr %933, align 4
  %938 = lshr i32 %937, 1
  %939 = zext nneg i32 %938 to i64
  %940 = shl nuw nsw i64 %939, 2
  %941 = icmp eq i64 %936, %940
  br i1 %941, label %942, label %943
942:
  store i64 %897, ptr %46, align 8
  br label %1028
943:
  store i64 0, ptr %24, align 8
  call fastcc void @6(ptr %24, i64 %0, i64 %897, i64 0)
  %944 = load i64, ptr %24, align 8
  br label %1028
945:
  %946 = phi i64 [ 0, %900 ], [ %919, %925 ]
  %947 = phi i64 [ 0, %900 ], [ %948, %925 ]
  %948 = add nuw nsw i64 %947, 1
  %949 = load i64, ptr %40, align 8
  %950 = shl i64 %947, 2
  %951 = add i64 %902, %950
  %952 = add i64 %951, %949
  %953 = inttoptr i64 %952 to ptr
  %954 = load i32, ptr %953, align 4
  %955 = zext i32 %954 to i64
  store i64 0, ptr %23, align 8
  %956 = add i64 %949, 376
  %957 = inttoptr i64 %956 to ptr
  %958 = load i64, ptr %957, align 8
  %959 = icmp eq i64 %958, %955
  br i1 %959, label %1025, label %960
960:
  br i1 %68, label %983, label %961
961:
  br i1 %907, label %1025, label %962
962:
  %963 = shl nuw nsw i64 %955, 1
  %964 = add nsw i64 %963, %949
  %965 = add i64 %964, 4
  %966 = inttoptr i64 %965 to ptr
  %967 = load i32, ptr %966, align 4
  %968 = zext i32 %967 to i64
  %969 = shl nuw nsw i64 %968, 1
  %970 = add nsw i64 %969, %949
  %971 = add nsw i64 %970, 8
  %972 = inttoptr i64 %970 to ptr
  %973 = load i32, ptr %972, align 4
  %974 = lshr i32 %973, 1
  %975 = zext nneg i32 %974 to i64
  br label %1001
976:
  %977 = add nsw i64 %964, 8
  %978 = shl i64 %1018, 2
  %979 = add i64 %977, %978
  %980 = inttoptr i64 %979 to ptr
  %981 = load i32, ptr %980, align 4
  %982 = zext i32 %981 to i64
  br label %1020
983:
  %984 = xor i64 %955, -2960836687051489901
  %985 = zext i64 %984 to i128
  %986 = mul nuw i128 %985, %101
  %987 = lshr i128 %986, 64
  %988 = xor i128 %987, %986
  %989 = trunc i128 %988 to i64
  %990 = and i64 %989, 524272
  %991 = add nsw i64 %990, %57
  %992 = inttoptr i64 %991 to ptr
  %993 = load i64, ptr %992, align 8
  %994 = shl nuw i64 %955, 32
  %995 = or disjoint i64 %994, %66
  %996 = icmp eq i64 %993, %995
  br i1 %996, label %997, label %1023
997:
  %998 = add i64 %991, 8
  %999 = inttoptr i64 %998 to ptr
  %1000 = load i64, ptr %999, align 8
  br label %1020
1001:
  %1002 = phi i64 [ 0, %962 ], [ %1015, %1014 ]
  %1003 = shl nsw i64 %1002, 2
  %1004 = add nsw i64 %971, %1003
  %1005 = inttoptr i64 %1004 to ptr
  %1006 = load <8 x i32>, ptr %1005, align 4
  %1007 = icmp eq <8 x i32> %1006, %909
  %1008 = bitcast <8 x i1> %1007 to i8
  %1009 = icmp eq i8 %1008, 0
  br i1 %1009, label %1014, label %1010
1010:
  %1011 = tail call i8 @llvm.cttz.i8(i8 %1008, i1 true)
  %1012 = zext nneg i8 %1011 to i64
  %1013 = or disjoint i64 %1002, %1012
  br label %1017
1014:
  %1015 = add nuw nsw i64 %1002, 8
  %1016 = icmp samesign ult i64 %1015, %975
  br i1 %1016, label %1001, label %1017
1017:
  %1018 = phi i64 [ %1013, %1010 ], [ %1015, %1014 ]
  %1019 = icmp slt i64 %1018, %975
  br i1 %1019, label %976, label %1020
1020:
  %1021 = phi i64 [ %66, %1017 ], [ %1000, %997 ], [ %982, %976 ]
  %1022 = icmp eq i64 %1021, 0
  br i1 %1022, label %1023, label %1025
1023:
  call fastcc void @5(ptr %23, i64 %0, i64 %66, i64 %955)
  %1024 = load i64, ptr %23, align 8
  br label %1025
1025:
  %1026 = phi i64 [ %66, %945 ], [ %1021, %1020 ], [ %1024, %1023 ], [ %66, %961 ]
  %1027 = icmp eq i64 %947, 0
  br i1 %1027, label %917, label %910
1028:
  %1029 = phi i64 [ %944, %943 ], [ %896, %942 ]
  %1030 = shl i64 %1029, 32
  %1031 = or i64 %1030, %935
  %1032 = load i64, ptr %59, align 8
  %1033 = icmp eq i64 %1032, 0
  br i1 %1033, label %1124, label %2161
1034:
  br i1 %68, label %1064, label %1035
1035:
  %1036 = and i64 %66, 1
  %1037 = icmp ne i64 %1036, 0
  %1038 = and i64 %66, 254
  %1039 = icmp samesign ult i64 %1038, 14
  %1040 = select i1 %1037, i1 true, i1 %1039
  br i1 %1040, label %1108, label %1041
1041:
  %1042 = shl nuw nsw i64 %92, 1
  %1043 = add nsw i64 %1042, %2153
  %1044 = add i64 %1043, 4
  %1045 = inttoptr i64 %1044 to ptr
  %1046 = load i32, ptr %1045, align 4
  %1047 = zext i32 %1046 to i64
  %1048 = shl nuw nsw i64 %1047, 1
  %1049 = add nsw i64 %1048, %2153
  %1050 = add nsw i64 %1049, 8
  %1051 = inttoptr i64 %1049 to ptr
  %1052 = load i32, ptr %1051, align 4
  %1053 = lshr i32 %1052, 1
  %1054 = zext nneg i32 %1053 to i64
  %1055 = insertelement <8 x i32> poison, i32 %65, i64 0
  %1056 = shufflevector <8 x i32> %1055, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1084
1057:
  %1058 = add nsw i64 %1043, 8
  %1059 = shl i64 %1101, 2
  %1060 = add i64 %1058, %1059
  %1061 = inttoptr i64 %1060 to ptr
  %1062 = load i32, ptr %1061, align 4
  %1063 = zext i32 %1062 to i64
  br label %1103
1064:
  %1065 = xor i64 %66, -7046029254386353131
  %1066 = xor i64 %92, -2960836687051489901
  %1067 = zext i64 %1065 to i128
  %1068 = zext i64 %1066 to i128
  %1069 = mul nuw i128 %1068, %1067
  %1070 = lshr i128 %1069, 64
  %1071 = xor i128 %1070, %1069
  %1072 = trunc i128 %1071 to i64
  %1073 = and i64 %1072, 524272
  %1074 = add nsw i64 %1073, %57
  %1075 = inttoptr i64 %1074 to ptr
  %1076 = load i64, ptr %1075, align 8
  %1077 = shl nuw i64 %92, 32
  %1078 = or disjoint i64 %1077, %66
  %1079 = icmp eq i64 %1076, %1078
  br i1 %1079, label %1080, label %1106
1080:
  %1081 = add i64 %1074, 8
  %1082 = inttoptr i64 %1081 to ptr
  %1083 = load i64, ptr %1082, align 8
  br label %1103
1084:
  %1085 = phi i64 [ 0, %1041 ], [ %1098, %1097 ]
  %1086 = shl nsw i64 %1085, 2
  %1087 = add nsw i64 %1050, %1086
  %1088 = inttoptr i64 %1087 to ptr
  %1089 = load <8 x i32>, ptr %1088, align 4
  %1090 = icmp eq <8 x i32> %1089, %1056
  %1091 = bitcast <8 x i1> %1090 to i8
  %1092 = icmp eq i8 %1091, 0
  br i1 %1092, label %1097, label %1093
1093:
  %1094 = tail call i8 @llvm.cttz.i8(i8 %1091, i1 true)
  %1095 = zext nneg i8 %1094 to i64
  %1096 = or disjoint i64 %1085, %1095
  br label %1100
1097:
  %1098 = add nuw nsw i64 %1085, 8
  %1099 = icmp samesign ult i64 %1098, %1054
  br i1 %1099, label %1084, label %1100
1100:
  %1101 = phi i64 [ %1096, %1093 ], [ %1098, %1097 ]
  %1102 = icmp slt i64 %1101, %1054
  br i1 %1102, label %1057, label %1103
1103:
  %1104 = phi i64 [ %66, %1100 ], [ %1083, %1080 ], [ %1063, %1057 ]
  %1105 = icmp eq i64 %1104, 0
  br i1 %1105, label %1106, label %1108
1106:
  call fastcc void @5(ptr %38, i64 %0, i64 %66, i64 %92)
  %1107 = load i64, ptr %38, align 8
  br label %1108
1108:
  %1109 = phi i64 [ %66, %88 ], [ %1104, %1103 ], [ %1107, %1106 ], [ %66, %1035 ]
  %1110 = shl i64 %2143, 32
  %1111 = or i64 %1109, %1110
  br label %2161
1112:
  %1113 = phi i64 [ %66, %343 ], [ %418, %417 ], [ %421, %420 ], [ %66, %354 ]
  %1114 = shl nsw i64 %345, 2
  %1115 = add nsw i64 %1114, %176
  store i64 %1115, ptr %46, align 8
  store i64 0, ptr %37, align 8
  call fastcc void @6(ptr %37, i64 %0, i64 %176, i64 0)
  %1116 = load i64, ptr %37, align 8
  %1117 = shl i64 %1116, 32
  %1118 = or i64 %1117, %1113
  %1119 = load i64, ptr %59, align 8
  %1120 = icmp eq i64 %1119, 0
  br i1 %1120, label %1121, label %2161
1121:
  store i64 %112, ptr %109, align 8
  %1122 = add i64 %108, 8
  %1123 = inttoptr i64 %1122 to ptr
  store i64 %1118, ptr %1123, align 8
  br label %2161
1124:
  store i64 %112, ptr %109, align 8
  %1125 = add i64 %108, 8
  %1126 = inttoptr i64 %1125 to ptr
  store i64 %1031, ptr %1126, align 8
  br label %2161
1127:
  %1128 = load i64, ptr %46, align 8
  br label %1129
1129:
  %1130 = phi i64 [ %47, %4 ], [ %1128, %1127 ]
  %1131 = phi i64 [ %44, %4 ], [ %2140, %1127 ]
  %1132 = sub i64 %1130, %47
  %1133 = add nuw i64 %1132, 3
  %1134 = lshr i64 %1133, 2
  %1135 = icmp slt i64 %1132, 1
  %1136 = icmp eq i64 %1134, 0
  %1137 = select i1 %1135, i1 true, i1 %1136
  br i1 %1137, label %2195, label %1138
1138:
  %1139 = add nsw i64 %0, 36471296
  %1140 = icmp eq i64 %3, 0
  %1141 = add nsw i64 %0, 35947008
  %1142 = add i64 %0, 40
  %1143 = inttoptr i64 %1142 to ptr
  br label %2167
1144:
  %1145 = add nsw i64 %2183, 8
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i32, ptr %1146, align 4
  %1148 = zext i32 %1147 to i64
  store i64 0, ptr %21, align 8
  %1149 = add i64 %2181, 376
  %1150 = inttoptr i64 %1149 to ptr
  %1151 = load i64, ptr %1150, align 8
  %1152 = icmp eq i64 %1151, %1148
  br i1 %1152, label %2120, label %2044
1153:
  %1154 = or i64 %2168, 1
  %1155 = xor i64 %2180, -7046029254386353131
  %1156 = xor i64 %1154, -2960836687051489901
  %1157 = zext i64 %1155 to i128
  %1158 = zext i64 %1156 to i128
  %1159 = mul nuw i128 %1157, %1158
  %1160 = lshr i128 %1159, 64
  %1161 = xor i128 %1160, %1159
  %1162 = trunc i128 %1161 to i64
  %1163 = and i64 %1162, 262128
  %1164 = add nsw i64 %1163, %1139
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load i64, ptr %1165, align 8
  %1167 = shl i64 %1154, 32
  %1168 = or disjoint i64 %1167, %2180
  %1169 = icmp eq i64 %1166, %1168
  br i1 %1169, label %1170, label %1174
1170:
  %1171 = add i64 %1164, 8
  %1172 = inttoptr i64 %1171 to ptr
  %1173 = load i64, ptr %1172, align 8
  br label %2188
1174:
  br i1 %1140, label %1175, label %1180
1175:
  %1176 = add i64 %2181, 424
  %1177 = inttoptr i64 %1176 to ptr
  %1178 = load i64, ptr %1177, align 8
  %1179 = icmp ne i64 %1178, 0
  br label %1180
1180:
  %1181 = phi i1 [ %1179, %1175 ], [ false, %1174 ]
  %1182 = and i64 %2180, 7
  %1183 = icmp eq i64 %1182, 4
  br i1 %1183, label %1184, label %1637
1184:
  %1185 = shl nuw nsw i64 %2180, 1
  %1186 = add nsw i64 %1185, %2181
  %1187 = inttoptr i64 %1186 to ptr
  %1188 = load i32, ptr %1187, align 4
  %1189 = lshr i32 %1188, 1
  %1190 = icmp eq i32 %1189, 0
  br i1 %1190, label %1637, label %1191
1191:
  %1192 = zext nneg i32 %1189 to i64
  %1193 = add i64 %1186, 4
  %1194 = inttoptr i64 %1193 to ptr
  %1195 = load i32, ptr %1194, align 4
  %1196 = zext i32 %1195 to i64
  %1197 = shl nuw nsw i64 %1196, 1
  %1198 = shl nuw nsw i64 %1192, 2
  %1199 = add i64 %2181, 4
  %1200 = add i64 %1198, %1199
  %1201 = add i64 %1200, %1197
  %1202 = inttoptr i64 %1201 to ptr
  %1203 = load i32, ptr %1202, align 4
  %1204 = and i32 %1203, 3
  %1205 = icmp eq i32 %1204, 0
  %1206 = select i1 %1205, i1 true, i1 %1181
  br i1 %1206, label %1637, label %1207
1207:
  store i64 0, ptr %20, align 8
  %1208 = add i64 %1199, %1185
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i32, ptr %1209, align 4
  %1211 = zext i32 %1210 to i64
  %1212 = xor i64 %1211, -7046029254386353131
  %1213 = xor i64 %2168, -2960836687051489901
  %1214 = zext i64 %1212 to i128
  %1215 = zext i64 %1213 to i128
  %1216 = mul nuw i128 %1214, %1215
  %1217 = lshr i128 %1216, 64
  %1218 = xor i128 %1217, %1216
  %1219 = trunc i128 %1218 to i64
  %1220 = and i64 %1219, 262128
  %1221 = add nsw i64 %1220, %1139
  %1222 = inttoptr i64 %1221 to ptr
  %1223 = load i64, ptr %1222, align 8
  %1224 = shl i64 %2168, 32
  %1225 = or disjoint i64 %1224, %1211
  %1226 = icmp eq i64 %1223, %1225
  br i1 %1226, label %1429, label %1433
1227:
  %1228 = load i64, ptr %40, align 8
  %1229 = shl i64 %1577, 1
  %1230 = and i64 %1229, 8589934590
  %1231 = load i64, ptr %46, align 8
  %1232 = lshr i64 %1577, 31
  %1233 = and i64 %1232, 8589934590
  %1234 = add nsw i64 %1228, %1233
  %1235 = inttoptr i64 %1234 to ptr
  %1236 = load i32, ptr %1235, align 4
  %1237 = lshr i32 %1236, 1
  %1238 = zext nneg i32 %1237 to i64
  %1239 = add nsw i64 %1234, 8
  %1240 = add nuw nsw i64 %1238, 7
  %1241 = lshr i64 %1240, 3
  %1242 = icmp eq i64 %1241, 0
  br i1 %1242, label %1580, label %1595
1243:
  %1244 = phi i64 [ 0, %1246 ], [ %1393, %1385 ]
  %1245 = icmp eq i64 %1610, %1590
  br i1 %1245, label %1395, label %1607
1246:
  %1247 = icmp slt i64 %1608, 1
  br i1 %1247, label %1243, label %1248
1248:
  %1249 = add i64 %1592, %1611
  %1250 = inttoptr i64 %1249 to ptr
  br label %1613
1251:
  %1252 = add i64 %1626, 4
  %1253 = inttoptr i64 %1252 to ptr
  %1254 = load i32, ptr %1253, align 4
  %1255 = zext i32 %1254 to i64
  %1256 = shl nuw nsw i64 %1255, 1
  %1257 = shl i64 %1300, 2
  %1258 = add i64 %1624, 8
  %1259 = add i64 %1258, %1257
  %1260 = add i64 %1259, %1256
  %1261 = inttoptr i64 %1260 to ptr
  %1262 = load i32, ptr %1261, align 4
  br label %1263
1263:
  %1264 = phi i32 [ %1262, %1251 ], [ %1623, %1299 ]
  %1265 = zext i32 %1264 to i64
  %1266 = add i64 %1593, %1624
  %1267 = inttoptr i64 %1266 to ptr
  %1268 = load i32, ptr %1267, align 4
  %1269 = zext i32 %1268 to i64
  store i64 0, ptr %16, align 8
  call fastcc void @2(ptr %16, i64 %0, i64 %1269, i64 %1265)
  %1270 = load i64, ptr %16, align 8
  %1271 = tail call i64 @llvm.smax.i64(i64 %1270, i64 0)
  %1272 = load i64, ptr %40, align 8
  %1273 = shl i64 %1271, 2
  %1274 = add i64 %1594, %1272
  %1275 = add i64 %1274, %1273
  %1276 = inttoptr i64 %1275 to ptr
  %1277 = load i32, ptr %1276, align 4
  %1278 = zext i32 %1277 to i64
  store i64 0, ptr %15, align 8
  %1279 = add i64 %1272, 376
  %1280 = inttoptr i64 %1279 to ptr
  %1281 = load i64, ptr %1280, align 8
  %1282 = icmp eq i64 %1281, %1622
  br i1 %1282, label %1634, label %1302
1283:
  %1284 = phi i64 [ 0, %1613 ], [ %1297, %1296 ]
  %1285 = shl nsw i64 %1284, 2
  %1286 = add nsw i64 %1627, %1285
  %1287 = inttoptr i64 %1286 to ptr
  %1288 = load <8 x i32>, ptr %1287, align 4
  %1289 = icmp eq <8 x i32> %1288, %1633
  %1290 = bitcast <8 x i1> %1289 to i8
  %1291 = icmp eq i8 %1290, 0
  br i1 %1291, label %1296, label %1292
1292:
  %1293 = tail call i8 @llvm.cttz.i8(i8 %1290, i1 true)
  %1294 = zext nneg i8 %1293 to i64
  %1295 = or disjoint i64 %1284, %1294
  br label %1299
1296:
  %1297 = add nuw nsw i64 %1284, 8
  %1298 = icmp samesign ult i64 %1297, %1631
  br i1 %1298, label %1283, label %1299
1299:
  %1300 = phi i64 [ %1295, %1292 ], [ %1297, %1296 ]
  %1301 = icmp slt i64 %1300, %1631
  br i1 %1301, label %1251, label %1263
1302:
  %1303 = and i64 %1278, 3
  %1304 = icmp eq i64 %1303, 0
  br i1 %1304, label %1333, label %1305
1305:
  %1306 = and i64 %1278, 1
  %1307 = icmp ne i64 %1306, 0
  %1308 = and i64 %1278, 254
  %1309 = icmp samesign ult i64 %1308, 14
  %1310 = select i1 %1307, i1 true, i1 %1309
  br i1 %1310, label %1634, label %1311
1311:
  %1312 = add nsw i64 %1272, %1625
  %1313 = add i64 %1312, 4
  %1314 = inttoptr i64 %1313 to ptr
  %1315 = load i32, ptr %1314, align 4
  %1316 = zext i32 %1315 to i64
  %1317 = shl nuw nsw i64 %1316, 1
  %1318 = add nsw i64 %1317, %1272
  %1319 = add nsw i64 %1318, 8
  %1320 = inttoptr i64 %1318 to ptr
  %1321 = load i32, ptr %1320, align 4
  %1322 = lshr i32 %1321, 1
  %1323 = zext nneg i32 %1322 to i64
  %1324 = insertelement <8 x i32> poison, i32 %1277, i64 0
  %1325 = shufflevector <8 x i32> %1324, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1353
1326:
  %1327 = add nsw i64 %1312, 8
  %1328 = shl i64 %1370, 2
  %1329 = add i64 %1327, %1328
  %1330 = inttoptr i64 %1329 to ptr
  %1331 = load i32, ptr %1330, align 4
  %1332 = zext i32 %1331 to i64
  br label %1372
1333:
  %1334 = xor i64 %1278, -7046029254386353131
  %1335 = xor i64 %1622, -2960836687051489901
  %1336 = zext i64 %1334 to i128
  %1337 = zext i64 %1335 to i128
  %1338 = mul nuw i128 %1336, %1337
  %1339 = lshr i128 %1338, 64
  %1340 = xor i128 %1339, %1338
  %1341 = trunc i128 %1340 to i64
  %1342 = and i64 %1341, 524272
  %1343 = add nsw i64 %1342, %1141
  %1344 = inttoptr i64 %1343 to ptr
  %1345 = load i64, ptr %1344, align 8
  %1346 = shl nuw i64 %1622, 32
  %1347 = or disjoint i64 %1346, %1278
  %1348 = icmp eq i64 %1345, %1347
  br i1 %1348, label %1349, label %1375
1349:
  %1350 = add i64 %1343, 8
  %1351 = inttoptr i64 %1350 to ptr
  %1352 = load i64, ptr %1351, align 8
  br label %1372
1353:
  %1354 = phi i64 [ 0, %1311 ], [ %1367, %1366 ]
  %1355 = shl nsw i64 %1354, 2
  %1356 = add nsw i64 %1319, %1355
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = load <8 x i32>, ptr %1357, align 4
  %1359 = icmp eq <8 x i32> %1358, %1325
  %1360 = bitcast <8 x i1> %1359 to i8
  %1361 = icmp eq i8 %1360, 0
  br i1 %1361, label %1366, label %1362
1362:
  %1363 = tail call i8 @llvm.cttz.i8(i8 %1360, i1 true)
  %1364 = zext nneg i8 %1363 to i64
  %1365 = or disjoint i64 %1354, %1364
  br label %1369
1366:
  %1367 = add nuw nsw i64 %1354, 8
  %1368 = icmp samesign ult i64 %1367, %1323
  br i1 %1368, label %1353, label %1369
1369:
  %1370 = phi i64 [ %1365, %1362 ], [ %1367, %1366 ]
  %1371 = icmp slt i64 %1370, %1323
  br i1 %1371, label %1326, label %1372
1372:
  %1373 = phi i64 [ %1278, %1369 ], [ %1352, %1349 ], [ %1332, %1326 ]
  %1374 = icmp eq i64 %1373, 0
  br i1 %1374, label %1375, label %1634
1375:
  call fastcc void @5(ptr %15, i64 %0, i64 %1278, i64 %1622)
  %1376 = load i64, ptr %15, align 8
  br label %1634
1377:
  store i64 0, ptr %14, align 8
  br i1 %1140, label %1378, label %1380
1378:
  %1379 = icmp slt i64 %1635, %1614
  br i1 %1379, label %1384, label %1385
1380:
  %1381 = load i64, ptr %1143, align 8
  call fastcc void @4(ptr %14, i64 %0, i64 %1635, i64 %1614)
  %1382 = load i64, ptr %14, align 8
  store i64 %1381, ptr %1143, align 8
  %1383 = icmp sgt i64 %1382, -1
  br i1 %1383, label %1385, label %1384
1384:
  br label %1385
1385:
  %1386 = phi i64 [ 0, %1384 ], [ %1615, %1380 ], [ %1615, %1378 ]
  %1387 = phi i64 [ %1635, %1384 ], [ %1614, %1380 ], [ %1614, %1378 ]
  %1388 = shl i64 %1386, 2
  %1389 = add i64 %1388, %1231
  %1390 = inttoptr i64 %1389 to ptr
  store i32 %1621, ptr %1390, align 4
  %1391 = icmp eq i64 %1635, %1387
  %1392 = zext i1 %1391 to i64
  %1393 = add nsw i64 %1386, %1392
  %1394 = icmp eq i64 %1617, %1608
  br i1 %1394, label %1243, label %1613
1395:
  %1396 = phi i64 [ 1, %1607 ], [ %1244, %1243 ]
  %1397 = load i64, ptr %40, align 8
  br label %1398
1398:
  %1399 = phi i64 [ %1583, %1580 ], [ %1397, %1395 ]
  %1400 = phi i64 [ %1238, %1580 ], [ %1396, %1395 ]
  %1401 = inttoptr i64 %1231 to ptr
  %1402 = load i32, ptr %1401, align 4
  %1403 = zext i32 %1402 to i64
  store i64 0, ptr %13, align 8
  %1404 = add i64 %1399, 376
  %1405 = inttoptr i64 %1404 to ptr
  %1406 = load i64, ptr %1405, align 8
  %1407 = icmp eq i64 %1406, %1403
  br i1 %1407, label %2124, label %1408
1408:
  %1409 = xor i64 %1403, -2960836687051489901
  %1410 = zext i64 %1409 to i128
  %1411 = mul nuw i128 %1410, %1157
  %1412 = lshr i128 %1411, 64
  %1413 = xor i128 %1412, %1411
  %1414 = trunc i128 %1413 to i64
  %1415 = and i64 %1414, 524272
  %1416 = add nsw i64 %1415, %1141
  %1417 = inttoptr i64 %1416 to ptr
  %1418 = load i64, ptr %1417, align 8
  %1419 = shl nuw i64 %1403, 32
  %1420 = or disjoint i64 %1419, %2180
  %1421 = icmp eq i64 %1418, %1420
  br i1 %1421, label %1422, label %1427
1422:
  %1423 = add i64 %1416, 8
  %1424 = inttoptr i64 %1423 to ptr
  %1425 = load i64, ptr %1424, align 8
  %1426 = icmp eq i64 %1425, 0
  br i1 %1426, label %1427, label %2124
1427:
  call fastcc void @5(ptr %13, i64 %0, i64 %2180, i64 %1403)
  %1428 = load i64, ptr %13, align 8
  br label %2124
1429:
  %1430 = add i64 %1221, 8
  %1431 = inttoptr i64 %1430 to ptr
  %1432 = load i64, ptr %1431, align 8
  br label %1576
1433:
  store i64 0, ptr %19, align 8
  %1434 = load i64, ptr %46, align 8
  %1435 = lshr i32 %2185, 1
  %1436 = icmp eq i32 %1435, 0
  br i1 %1436, label %1475, label %1437
1437:
  %1438 = zext nneg i32 %1435 to i64
  %1439 = add i64 %2182, 8
  %1440 = and i64 %1211, 3
  %1441 = icmp eq i64 %1440, 0
  %1442 = and i64 %1211, 1
  %1443 = icmp ne i64 %1442, 0
  %1444 = and i64 %1211, 254
  %1445 = icmp samesign ult i64 %1444, 14
  %1446 = select i1 %1443, i1 true, i1 %1445
  %1447 = insertelement <8 x i32> poison, i32 %1210, i64 0
  %1448 = shufflevector <8 x i32> %1447, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1485
1449:
  store i64 0, ptr %17, align 8
  br i1 %1140, label %1450, label %1452
1450:
  %1451 = icmp slt i64 %1566, %1486
  br i1 %1451, label %1456, label %1457
1452:
  %1453 = load i64, ptr %1143, align 8
  call fastcc void @4(ptr %17, i64 %0, i64 %1566, i64 %1486)
  %1454 = load i64, ptr %17, align 8
  store i64 %1453, ptr %1143, align 8
  %1455 = icmp sgt i64 %1454, -1
  br i1 %1455, label %1457, label %1456
1456:
  store i64 %1434, ptr %46, align 8
  br label %1457
1457:
  %1458 = phi i64 [ %1566, %1456 ], [ %1486, %1452 ], [ %1486, %1450 ]
  %1459 = icmp eq i64 %1566, %1458
  br i1 %1459, label %1460, label %1464
1460:
  %1461 = load i64, ptr %46, align 8
  %1462 = inttoptr i64 %1461 to ptr
  store i32 %1494, ptr %1462, align 4
  %1463 = add nsw i64 %1461, 4
  store i64 %1463, ptr %46, align 8
  br label %1464
1464:
  %1465 = icmp eq i64 %1488, %1438
  br i1 %1465, label %1466, label %1485
1466:
  %1467 = load i64, ptr %46, align 8
  %1468 = load i64, ptr %40, align 8
  %1469 = add nsw i64 %1468, %2182
  %1470 = inttoptr i64 %1469 to ptr
  %1471 = load i32, ptr %1470, align 4
  %1472 = lshr i32 %1471, 1
  %1473 = zext nneg i32 %1472 to i64
  %1474 = shl nuw nsw i64 %1473, 2
  br label %1475
1475:
  %1476 = phi i64 [ %1474, %1466 ], [ 0, %1433 ]
  %1477 = phi i64 [ %1467, %1466 ], [ %1434, %1433 ]
  %1478 = phi i64 [ %1458, %1466 ], [ 0, %1433 ]
  %1479 = sub nsw i64 %1477, %1434
  %1480 = icmp eq i64 %1479, %1476
  br i1 %1480, label %1481, label %1482
1481:
  store i64 %1434, ptr %46, align 8
  br label %1568
1482:
  store i64 0, ptr %19, align 8
  call fastcc void @6(ptr %19, i64 %0, i64 %1434, i64 0)
  %1483 = load i64, ptr %19, align 8
  %1484 = shl i64 %1483, 32
  br label %1568
1485:
  %1486 = phi i64 [ 0, %1437 ], [ %1458, %1464 ]
  %1487 = phi i64 [ 0, %1437 ], [ %1488, %1464 ]
  %1488 = add nuw nsw i64 %1487, 1
  %1489 = load i64, ptr %40, align 8
  %1490 = shl i64 %1487, 2
  %1491 = add i64 %1439, %1490
  %1492 = add i64 %1491, %1489
  %1493 = inttoptr i64 %1492 to ptr
  %1494 = load i32, ptr %1493, align 4
  %1495 = zext i32 %1494 to i64
  store i64 0, ptr %18, align 8
  %1496 = add i64 %1489, 376
  %1497 = inttoptr i64 %1496 to ptr
  %1498 = load i64, ptr %1497, align 8
  %1499 = icmp eq i64 %1498, %1495
  br i1 %1499, label %1565, label %1500
1500:
  br i1 %1441, label %1523, label %1501
1501:
  br i1 %1446, label %1565, label %1502
1502:
  %1503 = shl nuw nsw i64 %1495, 1
  %1504 = add nsw i64 %1503, %1489
  %1505 = add i64 %1504, 4
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load i32, ptr %1506, align 4
  %1508 = zext i32 %1507 to i64
  %1509 = shl nuw nsw i64 %1508, 1
  %1510 = add nsw i64 %1509, %1489
  %1511 = add nsw i64 %1510, 8
  %1512 = inttoptr i64 %1510 to ptr
  %1513 = load i32, ptr %1512, align 4
  %1514 = lshr i32 %1513, 1
  %1515 = zext nneg i32 %1514 to i64
  br label %1541
1516:
  %1517 = add nsw i64 %1504, 8
  %1518 = shl i64 %1558, 2
  %1519 = add i64 %1517, %1518
  %1520 = inttoptr i64 %1519 to ptr
  %1521 = load i32, ptr %1520, align 4
  %1522 = zext i32 %1521 to i64
  br label %1560
1523:
  %1524 = xor i64 %1495, -2960836687051489901
  %1525 = zext i64 %1524 to i128
  %1526 = mul nuw i128 %1525, %1214
  %1527 = lshr i128 %1526, 64
  %1528 = xor i128 %1527, %1526
  %1529 = trunc i128 %1528 to i64
  %1530 = and i64 %1529, 524272
  %1531 = add nsw i64 %1530, %1141
  %1532 = inttoptr i64 %1531 to ptr
  %1533 = load i64, ptr %1532, align 8
  %1534 = shl nuw i64 %1495, 32
  %1535 = or disjoint i64 %1534, %1211
  %1536 = icmp eq i64 %1533, %1535
  br i1 %1536, label %1537, label %1563
1537:
  %1538 = add i64 %1531, 8
  %1539 = inttoptr i64 %1538 to ptr
  %1540 = load i64, ptr %1539, align 8
  br label %1560
1541:
  %1542 = phi i64 [ 0, %1502 ], [ %1555, %1554 ]
  %1543 = shl nsw i64 %1542, 2
  %1544 = add nsw i64 %1511, %1543
  %1545 = inttoptr i64 %1544 to ptr
  %1546 = load <8 x i32>, ptr %1545, align 4
  %1547 = icmp eq <8 x i32> %1546, %1448
  %1548 = bitcast <8 x i1> %1547 to i8
  %1549 = icmp eq i8 %1548, 0
  br i1 %1549, label %1554, label %1550
1550:
  %1551 = tail call i8 @llvm.cttz.i8(i8 %1548, i1 true)
  %1552 = zext nneg i8 %1551 to i64
  %1553 = or disjoint i64 %1542, %1552
  br label %1557
1554:
  %1555 = add nuw nsw i64 %1542, 8
  %1556 = icmp samesign ult i64 %1555, %1515
  br i1 %1556, label %1541, label %1557
1557:
  %1558 = phi i64 [ %1553, %1550 ], [ %1555, %1554 ]
  %1559 = icmp slt i64 %1558, %1515
  br i1 %1559, label %1516, label %1560
1560:
  %1561 = phi i64 [ %1211, %1557 ], [ %1540, %1537 ], [ %1522, %1516 ]
  %1562 = icmp eq i64 %1561, 0
  br i1 %1562, label %1563, label %1565
1563:
  call fastcc void @5(ptr %18, i64 %0, i64 %1211, i64 %1495)
  %1564 = load i64, ptr %18, align 8
  br label %1565
1565:
  %1566 = phi i64 [ %1211, %1485 ], [ %1561, %1560 ], [ %1564, %1563 ], [ %1211, %1501 ]
  %1567 = icmp eq i64 %1487, 0
  br i1 %1567, label %1456, label %1449
1568:
  %1569 = phi i64 [ %1484, %1482 ], [ %1224, %1481 ]
  %1570 = load i64, ptr %1143, align 8
  %1571 = icmp eq i64 %1570, 0
  br i1 %1571, label %1572, label %2188
1572:
  %1573 = or i64 %1569, %1478
  store i64 %1225, ptr %1222, align 8
  %1574 = add i64 %1221, 8
  %1575 = inttoptr i64 %1574 to ptr
  store i64 %1573, ptr %1575, align 8
  br label %1576
1576:
  %1577 = phi i64 [ %1573, %1572 ], [ %1432, %1429 ]
  %1578 = load i64, ptr %1143, align 8
  %1579 = icmp eq i64 %1578, 0
  br i1 %1579, label %1227, label %2188
1580:
  %1581 = shl nuw nsw i64 %1238, 2
  %1582 = add nsw i64 %1581, %1231
  store i64 %1582, ptr %46, align 8
  %1583 = load i64, ptr %40, align 8
  %1584 = add nsw i64 %1583, %1185
  %1585 = inttoptr i64 %1584 to ptr
  %1586 = load i32, ptr %1585, align 4
  %1587 = lshr i32 %1586, 1
  %1588 = icmp eq i32 %1587, 0
  br i1 %1588, label %1398, label %1589
1589:
  %1590 = zext nneg i32 %1587 to i64
  %1591 = add nuw nsw i64 %1230, 8
  %1592 = add i64 %1591, %1228
  %1593 = or disjoint i64 %1185, 4
  %1594 = add nuw nsw i64 %1185, 8
  br label %1607
1595:
  %1596 = phi i64 [ %1598, %1595 ], [ %1241, %1227 ]
  %1597 = phi i64 [ %1599, %1595 ], [ 0, %1227 ]
  %1598 = add nsw i64 %1596, -1
  %1599 = add nuw nsw i64 %1597, 8
  %1600 = shl nsw i64 %1597, 2
  %1601 = add nsw i64 %1239, %1600
  %1602 = add nsw i64 %1600, %1231
  %1603 = inttoptr i64 %1601 to ptr
  %1604 = load <8 x i32>, ptr %1603, align 4
  %1605 = inttoptr i64 %1602 to ptr
  store <8 x i32> %1604, ptr %1605, align 4
  %1606 = icmp samesign ugt i64 %1596, 1
  br i1 %1606, label %1595, label %1580
1607:
  %1608 = phi i64 [ %1238, %1589 ], [ %1244, %1243 ]
  %1609 = phi i64 [ 0, %1589 ], [ %1610, %1243 ]
  %1610 = add nuw nsw i64 %1609, 1
  %1611 = shl i64 %1609, 2
  %1612 = icmp eq i64 %1608, 1
  br i1 %1612, label %1395, label %1246
1613:
  %1614 = phi i64 [ 0, %1248 ], [ %1387, %1385 ]
  %1615 = phi i64 [ 0, %1248 ], [ %1393, %1385 ]
  %1616 = phi i64 [ 0, %1248 ], [ %1617, %1385 ]
  %1617 = add nuw nsw i64 %1616, 1
  %1618 = shl i64 %1616, 2
  %1619 = add i64 %1618, %1231
  %1620 = inttoptr i64 %1619 to ptr
  %1621 = load i32, ptr %1620, align 4
  %1622 = zext i32 %1621 to i64
  %1623 = load i32, ptr %1250, align 4
  %1624 = load i64, ptr %40, align 8
  %1625 = shl nuw nsw i64 %1622, 1
  %1626 = add nsw i64 %1624, %1625
  %1627 = add nsw i64 %1626, 8
  %1628 = inttoptr i64 %1626 to ptr
  %1629 = load i32, ptr %1628, align 4
  %1630 = lshr i32 %1629, 1
  %1631 = zext nneg i32 %1630 to i64
  %1632 = insertelement <8 x i32> poison, i32 %1623, i64 0
  %1633 = shufflevector <8 x i32> %1632, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1283
1634:
  %1635 = phi i64 [ %1278, %1263 ], [ %1373, %1372 ], [ %1376, %1375 ], [ %1278, %1305 ]
  %1636 = icmp eq i64 %1616, 0
  br i1 %1636, label %1384, label %1377
1637:
  %1638 = and i64 %2180, 3
  %1639 = icmp eq i64 %1638, 0
  br i1 %1639, label %1640, label %1902
1640:
  %1641 = shl nuw nsw i64 %2180, 1
  %1642 = add nsw i64 %1641, %2181
  %1643 = inttoptr i64 %1642 to ptr
  %1644 = load i32, ptr %1643, align 4
  %1645 = icmp ult i32 %1644, 10
  br i1 %1645, label %1902, label %1649
1646:
  %1647 = and i32 %1644, 1
  %1648 = icmp eq i32 %1647, 0
  br i1 %1648, label %1652, label %1902
1649:
  br i1 %1183, label %1646, label %1650
1650:
  %1651 = icmp eq i64 %1182, 0
  br i1 %1651, label %1661, label %1652
1652:
  %1653 = add i64 %1642, 4
  %1654 = inttoptr i64 %1653 to ptr
  %1655 = load i32, ptr %1654, align 4
  %1656 = zext i32 %1655 to i64
  %1657 = shl nuw nsw i64 %1656, 1
  %1658 = add nsw i64 %1657, %2181
  %1659 = inttoptr i64 %1658 to ptr
  %1660 = load i32, ptr %1659, align 4
  br label %1661
1661:
  %1662 = phi i32 [ %1644, %1650 ], [ %1660, %1652 ]
  %1663 = phi i64 [ %1641, %1650 ], [ %1657, %1652 ]
  %1664 = load i64, ptr %46, align 8
  %1665 = lshr i32 %1662, 1
  %1666 = icmp eq i32 %1665, 0
  br i1 %1666, label %1727, label %1667
1667:
  %1668 = zext nneg i32 %1665 to i64
  %1669 = add nuw nsw i64 %1663, 8
  %1670 = xor i64 %2168, -2960836687051489901
  %1671 = zext i64 %1670 to i128
  %1672 = shl i64 %2168, 32
  %1673 = add i64 %2182, 8
  br label %1674
1674:
  %1675 = phi i64 [ 0, %1667 ], [ %1725, %1724 ]
  %1676 = phi i64 [ 0, %1667 ], [ %1677, %1724 ]
  %1677 = add nuw nsw i64 %1676, 1
  %1678 = load i64, ptr %40, align 8
  %1679 = shl i64 %1676, 2
  %1680 = add nuw nsw i64 %1669, %1679
  %1681 = add i64 %1680, %1678
  %1682 = inttoptr i64 %1681 to ptr
  %1683 = load i32, ptr %1682, align 4
  %1684 = zext i32 %1683 to i64
  %1685 = xor i64 %1684, -7046029254386353131
  %1686 = zext i64 %1685 to i128
  %1687 = mul nuw i128 %1686, %1671
  %1688 = lshr i128 %1687, 64
  %1689 = xor i128 %1688, %1687
  %1690 = trunc i128 %1689 to i64
  %1691 = and i64 %1690, 262128
  %1692 = add nsw i64 %1691, %1139
  %1693 = inttoptr i64 %1692 to ptr
  %1694 = load i64, ptr %1693, align 8
  %1695 = or disjoint i64 %1672, %1684
  %1696 = icmp eq i64 %1694, %1695
  br i1 %1696, label %1734, label %1738
1697:
  store i64 0, ptr %8, align 8
  br i1 %1140, label %1698, label %1700
1698:
  %1699 = icmp samesign ult i64 %1885, %1675
  br i1 %1699, label %1704, label %1705
1700:
  %1701 = load i64, ptr %1143, align 8
  call fastcc void @4(ptr %8, i64 %0, i64 %1885, i64 %1675)
  %1702 = load i64, ptr %8, align 8
  store i64 %1701, ptr %1143, align 8
  %1703 = icmp sgt i64 %1702, -1
  br i1 %1703, label %1705, label %1704
1704:
  store i64 %1664, ptr %46, align 8
  br label %1709
1705:
  %1706 = icmp eq i64 %1885, %1675
  br i1 %1706, label %1707, label %1724
1707:
  %1708 = load i64, ptr %46, align 8
  br label %1709
1709:
  %1710 = phi i64 [ %1664, %1704 ], [ %1708, %1707 ]
  %1711 = phi i64 [ %1885, %1704 ], [ %1675, %1707 ]
  %1712 = load i64, ptr %40, align 8
  %1713 = lshr i64 %1884, 31
  %1714 = and i64 %1713, 8589934590
  %1715 = add nsw i64 %1712, %1714
  %1716 = add nsw i64 %1715, 8
  %1717 = inttoptr i64 %1715 to ptr
  %1718 = load i32, ptr %1717, align 4
  %1719 = lshr i32 %1718, 1
  %1720 = zext nneg i32 %1719 to i64
  %1721 = add nuw nsw i64 %1720, 7
  %1722 = lshr i64 %1721, 3
  %1723 = icmp eq i64 %1722, 0
  br i1 %1723, label %1887, label %1890
1724:
  %1725 = phi i64 [ %1711, %1887 ], [ %1675, %1705 ]
  %1726 = icmp eq i64 %1677, %1668
  br i1 %1726, label %1727, label %1674
1727:
  store i64 0, ptr %12, align 8
  call fastcc void @7(ptr %12, i64 %0, i64 %1664, i64 1)
  %1728 = load i64, ptr %12, align 8
  %1729 = load i64, ptr %40, align 8
  %1730 = shl nsw i64 %1728, 1
  %1731 = add nsw i64 %1729, %1730
  %1732 = inttoptr i64 %1731 to ptr
  %1733 = load i32, ptr %1732, align 4
  br label %1902
1734:
  %1735 = add i64 %1692, 8
  %1736 = inttoptr i64 %1735 to ptr
  %1737 = load i64, ptr %1736, align 8
  br label %1883
1738:
  store i64 0, ptr %11, align 8
  %1739 = load i64, ptr %46, align 8
  %1740 = add nsw i64 %1678, %2182
  %1741 = inttoptr i64 %1740 to ptr
  %1742 = load i32, ptr %1741, align 4
  %1743 = lshr i32 %1742, 1
  %1744 = icmp eq i32 %1743, 0
  br i1 %1744, label %1782, label %1745
1745:
  %1746 = zext nneg i32 %1743 to i64
  %1747 = and i64 %1684, 3
  %1748 = icmp eq i64 %1747, 0
  %1749 = and i64 %1684, 1
  %1750 = icmp ne i64 %1749, 0
  %1751 = and i64 %1684, 254
  %1752 = icmp samesign ult i64 %1751, 14
  %1753 = select i1 %1750, i1 true, i1 %1752
  %1754 = insertelement <8 x i32> poison, i32 %1683, i64 0
  %1755 = shufflevector <8 x i32> %1754, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1792
1756:
  store i64 0, ptr %9, align 8
  br i1 %1140, label %1757, label %1759
1757:
  %1758 = icmp slt i64 %1873, %1793
  br i1 %1758, label %1763, label %1764
1759:
  %1760 = load i64, ptr %1143, align 8
  call fastcc void @4(ptr %9, i64 %0, i64 %1873, i64 %1793)
  %1761 = load i64, ptr %9, align 8
  store i64 %1760, ptr %1143, align 8
  %1762 = icmp sgt i64 %1761, -1
  br i1 %1762, label %1764, label %1763
1763:
  store i64 %1739, ptr %46, align 8
  br label %1764
1764:
  %1765 = phi i64 [ %1873, %1763 ], [ %1793, %1759 ], [ %1793, %1757 ]
  %1766 = icmp eq i64 %1873, %1765
  br i1 %1766, label %1767, label %1771
1767:
  %1768 = load i64, ptr %46, align 8
  %1769 = inttoptr i64 %1768 to ptr
  store i32 %1801, ptr %1769, align 4
  %1770 = add nsw i64 %1768, 4
  store i64 %1770, ptr %46, align 8
  br label %1771
1771:
  %1772 = icmp eq i64 %1795, %1746
  br i1 %1772, label %1773, label %1792
1773:
  %1774 = load i64, ptr %46, align 8
  %1775 = load i64, ptr %40, align 8
  %1776 = add nsw i64 %1775, %2182
  %1777 = inttoptr i64 %1776 to ptr
  %1778 = load i32, ptr %1777, align 4
  %1779 = lshr i32 %1778, 1
  %1780 = zext nneg i32 %1779 to i64
  %1781 = shl nuw nsw i64 %1780, 2
  br label %1782
1782:
  %1783 = phi i64 [ %1781, %1773 ], [ 0, %1738 ]
  %1784 = phi i64 [ %1774, %1773 ], [ %1739, %1738 ]
  %1785 = phi i64 [ %1765, %1773 ], [ 0, %1738 ]
  %1786 = sub nsw i64 %1784, %1739
  %1787 = icmp eq i64 %1786, %1783
  br i1 %1787, label %1788, label %1789
1788:
  store i64 %1739, ptr %46, align 8
  br label %1875
1789:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %0, i64 %1739, i64 0)
  %1790 = load i64, ptr %11, align 8
  %1791 = shl i64 %1790, 32
  br label %1875
1792:
  %1793 = phi i64 [ 0, %1745 ], [ %1765, %1771 ]
  %1794 = phi i64 [ 0, %1745 ], [ %1795, %1771 ]
  %1795 = add nuw nsw i64 %1794, 1
  %1796 = load i64, ptr %40, align 8
  %1797 = shl i64 %1794, 2
  %1798 = add i64 %1673, %1797
  %1799 = add i64 %1798, %1796
  %1800 = inttoptr i64 %1799 to ptr
  %1801 = load i32, ptr %1800, align 4
  %1802 = zext i32 %1801 to i64
  store i64 0, ptr %10, align 8
  %1803 = add i64 %1796, 376
  %1804 = inttoptr i64 %1803 to ptr
  %1805 = load i64, ptr %1804, align 8
  %1806 = icmp eq i64 %1805, %1802
  br i1 %1806, label %1872, label %1807
1807:
  br i1 %1748, label %1830, label %1808
1808:
  br i1 %1753, label %1872, label %1809
1809:
  %1810 = shl nuw nsw i64 %1802, 1
  %1811 = add nsw i64 %1810, %1796
  %1812 = add i64 %1811, 4
  %1813 = inttoptr i64 %1812 to ptr
  %1814 = load i32, ptr %1813, align 4
  %1815 = zext i32 %1814 to i64
  %1816 = shl nuw nsw i64 %1815, 1
  %1817 = add nsw i64 %1816, %1796
  %1818 = add nsw i64 %1817, 8
  %1819 = inttoptr i64 %1817 to ptr
  %1820 = load i32, ptr %1819, align 4
  %1821 = lshr i32 %1820, 1
  %1822 = zext nneg i32 %1821 to i64
  br label %1848
1823:
  %1824 = add nsw i64 %1811, 8
  %1825 = shl i64 %1865, 2
  %1826 = add i64 %1824, %1825
  %1827 = inttoptr i64 %1826 to ptr
  %1828 = load i32, ptr %1827, align 4
  %1829 = zext i32 %1828 to i64
  br label %1867
1830:
  %1831 = xor i64 %1802, -2960836687051489901
  %1832 = zext i64 %1831 to i128
  %1833 = mul nuw i128 %1832, %1686
  %1834 = lshr i128 %1833, 64
  %1835 = xor i128 %1834, %1833
  %1836 = trunc i128 %1835 to i64
  %1837 = and i64 %1836, 524272
  %1838 = add nsw i64 %1837, %1141
  %1839 = inttoptr i64 %1838 to ptr
  %1840 = load i64, ptr %1839, align 8
  %1841 = shl nuw i64 %1802, 32
  %1842 = or disjoint i64 %1841, %1684
  %1843 = icmp eq i64 %1840, %1842
  br i1 %1843, label %1844, label %1870
1844:
  %1845 = add i64 %1838, 8
  %1846 = inttoptr i64 %1845 to ptr
  %1847 = load i64, ptr %1846, align 8
  br label %1867
1848:
  %1849 = phi i64 [ 0, %1809 ], [ %1862, %1861 ]
  %1850 = shl nsw i64 %1849, 2
  %1851 = add nsw i64 %1818, %1850
  %1852 = inttoptr i64 %1851 to ptr
  %1853 = load <8 x i32>, ptr %1852, align 4
  %1854 = icmp eq <8 x i32> %1853, %1755
  %1855 = bitcast <8 x i1> %1854 to i8
  %1856 = icmp eq i8 %1855, 0
  br i1 %1856, label %1861, label %1857
1857:
  %1858 = tail call i8 @llvm.cttz.i8(i8 %1855, i1 true)
  %1859 = zext nneg i8 %1858 to i64
  %1860 = or disjoint i64 %1849, %1859
  br label %1864
1861:
  %1862 = add nuw nsw i64 %1849, 8
  %1863 = icmp samesign ult i64 %1862, %1822
  br i1 %1863, label %1848, label %1864
1864:
  %1865 = phi i64 [ %1860, %1857 ], [ %1862, %1861 ]
  %1866 = icmp slt i64 %1865, %1822
  br i1 %1866, label %1823, label %1867
1867:
  %1868 = phi i64 [ %1684, %1864 ], [ %1847, %1844 ], [ %1829, %1823 ]
  %1869 = icmp eq i64 %1868, 0
  br i1 %1869, label %1870, label %1872
1870:
  call fastcc void @5(ptr %10, i64 %0, i64 %1684, i64 %1802)
  %1871 = load i64, ptr %10, align 8
  br label %1872
1872:
  %1873 = phi i64 [ %1684, %1792 ], [ %1868, %1867 ], [ %1871, %1870 ], [ %1684, %1808 ]
  %1874 = icmp eq i64 %1794, 0
  br i1 %1874, label %1763, label %1756
1875:
  %1876 = phi i64 [ %1791, %1789 ], [ %1672, %1788 ]
  %1877 = or i64 %1876, %1785
  %1878 = load i64, ptr %1143, align 8
  %1879 = icmp eq i64 %1878, 0
  br i1 %1879, label %1880, label %1883
1880:
  store i64 %1695, ptr %1693, align 8
  %1881 = add i64 %1692, 8
  %1882 = inttoptr i64 %1881 to ptr
  store i64 %1877, ptr %1882, align 8
  br label %1883
1883:
  %1884 = phi i64 [ %1737, %1734 ], [ %1877, %1880 ], [ %1877, %1875 ]
  %1885 = and i64 %1884, 4294967295
  %1886 = icmp eq i64 %1676, 0
  br i1 %1886, label %1704, label %1697
1887:
  %1888 = shl nuw nsw i64 %1720, 2
  %1889 = add nsw i64 %1888, %1710
  store i64 %1889, ptr %46, align 8
  br label %1724
1890:
  %1891 = phi i64 [ %1893, %1890 ], [ %1722, %1709 ]
  %1892 = phi i64 [ %1894, %1890 ], [ 0, %1709 ]
  %1893 = add nsw i64 %1891, -1
  %1894 = add nuw nsw i64 %1892, 8
  %1895 = shl nsw i64 %1892, 2
  %1896 = add nsw i64 %1716, %1895
  %1897 = add nsw i64 %1895, %1710
  %1898 = inttoptr i64 %1896 to ptr
  %1899 = load <8 x i32>, ptr %1898, align 4
  %1900 = inttoptr i64 %1897 to ptr
  store <8 x i32> %1899, ptr %1900, align 4
  %1901 = icmp samesign ugt i64 %1891, 1
  br i1 %1901, label %1890, label %1887
1902:
  %1903 = phi i32 [ %2185, %1637 ], [ %1733, %1727 ], [ %2185, %1646 ], [ %2185, %1640 ]
  %1904 = phi ptr [ %2184, %1637 ], [ %1732, %1727 ], [ %2184, %1646 ], [ %2184, %1640 ]
  %1905 = phi i64 [ %2182, %1637 ], [ %1730, %1727 ], [ %2182, %1646 ], [ %2182, %1640 ]
  %1906 = phi i64 [ %2168, %1637 ], [ %1728, %1727 ], [ %2168, %1646 ], [ %2168, %1640 ]
  store i64 0, ptr %7, align 8
  %1907 = load i64, ptr %46, align 8
  %1908 = lshr i32 %1903, 1
  %1909 = icmp eq i32 %1908, 0
  br i1 %1909, label %1942, label %1910
1910:
  %1911 = zext nneg i32 %1908 to i64
  %1912 = add i64 %1905, 8
  %1913 = and i64 %2180, 1
  %1914 = icmp ne i64 %1913, 0
  %1915 = and i64 %2180, 254
  %1916 = icmp samesign ult i64 %1915, 14
  %1917 = select i1 %1914, i1 true, i1 %1916
  %1918 = insertelement <8 x i32> poison, i32 %2179, i64 0
  %1919 = shufflevector <8 x i32> %1918, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1955
1920:
  store i64 0, ptr %5, align 8
  br i1 %1140, label %1921, label %1923
1921:
  %1922 = icmp slt i64 %2036, %1956
  br i1 %1922, label %1927, label %1928
1923:
  %1924 = load i64, ptr %1143, align 8
  call fastcc void @4(ptr %5, i64 %0, i64 %2036, i64 %1956)
  %1925 = load i64, ptr %5, align 8
  store i64 %1924, ptr %1143, align 8
  %1926 = icmp sgt i64 %1925, -1
  br i1 %1926, label %1928, label %1927
1927:
  store i64 %1907, ptr %46, align 8
  br label %1928
1928:
  %1929 = phi i64 [ %2036, %1927 ], [ %1956, %1923 ], [ %1956, %1921 ]
  %1930 = icmp eq i64 %2036, %1929
  br i1 %1930, label %1931, label %1935
1931:
  %1932 = load i64, ptr %46, align 8
  %1933 = inttoptr i64 %1932 to ptr
  store i32 %1964, ptr %1933, align 4
  %1934 = add nsw i64 %1932, 4
  store i64 %1934, ptr %46, align 8
  br label %1935
1935:
  %1936 = icmp eq i64 %1958, %1911
  br i1 %1936, label %1937, label %1955
1937:
  %1938 = load i64, ptr %46, align 8
  %1939 = load i64, ptr %40, align 8
  %1940 = add nsw i64 %1939, %1905
  %1941 = inttoptr i64 %1940 to ptr
  br label %1942
1942:
  %1943 = phi ptr [ %1941, %1937 ], [ %1904, %1902 ]
  %1944 = phi i64 [ %1938, %1937 ], [ %1907, %1902 ]
  %1945 = phi i64 [ %1929, %1937 ], [ 0, %1902 ]
  %1946 = sub nsw i64 %1944, %1907
  %1947 = load i32, ptr %1943, align 4
  %1948 = lshr i32 %1947, 1
  %1949 = zext nneg i32 %1948 to i64
  %1950 = shl nuw nsw i64 %1949, 2
  %1951 = icmp eq i64 %1946, %1950
  br i1 %1951, label %1952, label %1953
1952:
  store i64 %1907, ptr %46, align 8
  br label %2038
1953:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %1907, i64 0)
  %1954 = load i64, ptr %7, align 8
  br label %2038
1955:
  %1956 = phi i64 [ 0, %1910 ], [ %1929, %1935 ]
  %1957 = phi i64 [ 0, %1910 ], [ %1958, %1935 ]
  %1958 = add nuw nsw i64 %1957, 1
  %1959 = load i64, ptr %40, align 8
  %1960 = shl i64 %1957, 2
  %1961 = add i64 %1912, %1960
  %1962 = add i64 %1961, %1959
  %1963 = inttoptr i64 %1962 to ptr
  %1964 = load i32, ptr %1963, align 4
  %1965 = zext i32 %1964 to i64
  store i64 0, ptr %6, align 8
  %1966 = add i64 %1959, 376
  %1967 = inttoptr i64 %1966 to ptr
  %1968 = load i64, ptr %1967, align 8
  %1969 = icmp eq i64 %1968, %1965
  br i1 %1969, label %2035, label %1970
1970:
  br i1 %1639, label %1993, label %1971
1971:
  br i1 %1917, label %2035, label %1972
1972:
  %1973 = shl nuw nsw i64 %1965, 1
  %1974 = add nsw i64 %1973, %1959
  %1975 = add i64 %1974, 4
  %1976 = inttoptr i64 %1975 to ptr
  %1977 = load i32, ptr %1976, align 4
  %1978 = zext i32 %1977 to i64
  %1979 = shl nuw nsw i64 %1978, 1
  %1980 = add nsw i64 %1979, %1959
  %1981 = add nsw i64 %1980, 8
  %1982 = inttoptr i64 %1980 to ptr
  %1983 = load i32, ptr %1982, align 4
  %1984 = lshr i32 %1983, 1
  %1985 = zext nneg i32 %1984 to i64
  br label %2011
1986:
  %1987 = add nsw i64 %1974, 8
  %1988 = shl i64 %2028, 2
  %1989 = add i64 %1987, %1988
  %1990 = inttoptr i64 %1989 to ptr
  %1991 = load i32, ptr %1990, align 4
  %1992 = zext i32 %1991 to i64
  br label %2030
1993:
  %1994 = xor i64 %1965, -2960836687051489901
  %1995 = zext i64 %1994 to i128
  %1996 = mul nuw i128 %1995, %1157
  %1997 = lshr i128 %1996, 64
  %1998 = xor i128 %1997, %1996
  %1999 = trunc i128 %1998 to i64
  %2000 = and i64 %1999, 524272
  %2001 = add nsw i64 %2000, %1141
  %2002 = inttoptr i64 %2001 to ptr
  %2003 = load i64, ptr %2002, align 8
  %2004 = shl nuw i64 %1965, 32
  %2005 = or disjoint i64 %2004, %2180
  %2006 = icmp eq i64 %2003, %2005
  br i1 %2006, label %2007, label %2033
2007:
  %2008 = add i64 %2001, 8
  %2009 = inttoptr i64 %2008 to ptr
  %2010 = load i64, ptr %2009, align 8
  br label %2030
2011:
  %2012 = phi i64 [ 0, %1972 ], [ %2025, %2024 ]
  %2013 = shl nsw i64 %2012, 2
  %2014 = add nsw i64 %1981, %2013
  %2015 = inttoptr i64 %2014 to ptr
  %2016 = load <8 x i32>, ptr %2015, align 4
  %2017 = icmp eq <8 x i32> %2016, %1919
  %2018 = bitcast <8 x i1> %2017 to i8
  %2019 = icmp eq i8 %2018, 0
  br i1 %2019, label %2024, label %2020
2020:
  %2021 = tail call i8 @llvm.cttz.i8(i8 %2018, i1 true)
  %2022 = zext nneg i8 %2021 to i64
  %2023 = or disjoint i64 %2012, %2022
  br label %2027
2024:
  %2025 = add nuw nsw i64 %2012, 8
  %2026 = icmp samesign ult i64 %2025, %1985
  br i1 %2026, label %2011, label %2027
2027:
  %2028 = phi i64 [ %2023, %2020 ], [ %2025, %2024 ]
  %2029 = icmp slt i64 %2028, %1985
  br i1 %2029, label %1986, label %2030
2030:
  %2031 = phi i64 [ %2180, %2027 ], [ %2010, %2007 ], [ %1992, %1986 ]
  %2032 = icmp eq i64 %2031, 0
  br i1 %2032, label %2033, label %2035
2033:
  call fastcc void @5(ptr %6, i64 %0, i64 %2180, i64 %1965)
  %2034 = load i64, ptr %6, align 8
  br label %2035
2035:
  %2036 = phi i64 [ %2180, %1955 ], [ %2031, %2030 ], [ %2034, %2033 ], [ %2180, %1971 ]
  %2037 = icmp eq i64 %1957, 0
  br i1 %2037, label %1927, label %1920
2038:
  %2039 = phi i64 [ %1954, %1953 ], [ %1906, %1952 ]
  %2040 = shl i64 %2039, 32
  %2041 = or i64 %2040, %1945
  %2042 = load i64, ptr %1143, align 8
  %2043 = icmp eq i64 %2042, 0
  br i1 %2043, label %2136, label %2188
2044:
  %2045 = and i64 %2180, 3
  %2046 = icmp eq i64 %2045, 0
  br i1 %2046, label %2076, label %2047
2047:
  %2048 = and i64 %2180, 1
  %2049 = icmp ne i64 %2048, 0
  %2050 = and i64 %2180, 254
  %2051 = icmp samesign ult i64 %2050, 14
  %2052 = select i1 %2049, i1 true, i1 %2051
  br i1 %2052, label %2120, label %2053
2053:
  %2054 = shl nuw nsw i64 %1148, 1
  %2055 = add nsw i64 %2054, %2181
  %2056 = add i64 %2055, 4
  %2057 = inttoptr i64 %2056 to ptr
  %2058 = load i32, ptr %2057, align 4
  %2059 = zext i32 %2058 to i64
  %2060 = shl nuw nsw i64 %2059, 1
  %2061 = add nsw i64 %2060, %2181
  %2062 = add nsw i64 %2061, 8
  %2063 = inttoptr i64 %2061 to ptr
  %2064 = load i32, ptr %2063, align 4
  %2065 = lshr i32 %2064, 1
  %2066 = zext nneg i32 %2065 to i64
  %2067 = insertelement <8 x i32> poison, i32 %2179, i64 0
  %2068 = shufflevector <8 x i32> %2067, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2096
2069:
  %2070 = add nsw i64 %2055, 8
  %2071 = shl i64 %2113, 2
  %2072 = add i64 %2070, %2071
  %2073 = inttoptr i64 %2072 to ptr
  %2074 = load i32, ptr %2073, align 4
  %2075 = zext i32 %2074 to i64
  br label %2115
2076:
  %2077 = xor i64 %2180, -7046029254386353131
  %2078 = xor i64 %1148, -2960836687051489901
  %2079 = zext i64 %2077 to i128
  %2080 = zext i64 %2078 to i128
  %2081 = mul nuw i128 %2080, %2079
  %2082 = lshr i128 %2081, 64
  %2083 = xor i128 %2082, %2081
  %2084 = trunc i128 %2083 to i64
  %2085 = and i64 %2084, 524272
  %2086 = add nsw i64 %2085, %1141
  %2087 = inttoptr i64 %2086 to ptr
  %2088 = load i64, ptr %2087, align 8
  %2089 = shl nuw i64 %1148, 32
  %2090 = or disjoint i64 %2089, %2180
  %2091 = icmp eq i64 %2088, %2090
  br i1 %2091, label %2092, label %2118
2092:
  %2093 = add i64 %2086, 8
  %2094 = inttoptr i64 %2093 to ptr
  %2095 = load i64, ptr %2094, align 8
  br label %2115
2096:
  %2097 = phi i64 [ 0, %2053 ], [ %2110, %2109 ]
  %2098 = shl nsw i64 %2097, 2
  %2099 = add nsw i64 %2062, %2098
  %2100 = inttoptr i64 %2099 to ptr
  %2101 = load <8 x i32>, ptr %2100, align 4
  %2102 = icmp eq <8 x i32> %2101, %2068
  %2103 = bitcast <8 x i1> %2102 to i8
  %2104 = icmp eq i8 %2103, 0
  br i1 %2104, label %2109, label %2105
2105:
  %2106 = tail call i8 @llvm.cttz.i8(i8 %2103, i1 true)
  %2107 = zext nneg i8 %2106 to i64
  %2108 = or disjoint i64 %2097, %2107
  br label %2112
2109:
  %2110 = add nuw nsw i64 %2097, 8
  %2111 = icmp samesign ult i64 %2110, %2066
  br i1 %2111, label %2096, label %2112
2112:
  %2113 = phi i64 [ %2108, %2105 ], [ %2110, %2109 ]
  %2114 = icmp slt i64 %2113, %2066
  br i1 %2114, label %2069, label %2115
2115:
  %2116 = phi i64 [ %2180, %2112 ], [ %2095, %2092 ], [ %2075, %2069 ]
  %2117 = icmp eq i64 %2116, 0
  br i1 %2117, label %2118, label %2120
2118:
  call fastcc void @5(ptr %21, i64 %0, i64 %2180, i64 %1148)
  %2119 = load i64, ptr %21, align 8
  br label %2120
2120:
  %2121 = phi i64 [ %2180, %1144 ], [ %2116, %2115 ], [ %2119, %2118 ], [ %2180, %2047 ]
  %2122 = shl i64 %2168, 32
  %2123 = or i64 %2121, %2122
  br label %2188
2124:
  %2125 = phi i64 [ %2180, %1398 ], [ %1425, %1422 ], [ %1428, %1427 ]
  %2126 = shl nsw i64 %1400, 2
  %2127 = add nsw i64 %2126, %1231
  store i64 %2127, ptr %46, align 8
  store i64 0, ptr %20, align 8
  call fastcc void @6(ptr %20, i64 %0, i64 %1231, i64 0)
  %2128 = load i64, ptr %20, align 8
  %2129 = shl i64 %2128, 32
  %2130 = or i64 %2129, %2125
  %2131 = load i64, ptr %1143, align 8
  %2132 = icmp eq i64 %2131, 0
  br i1 %2132, label %2133, label %2188
2133:
  store i64 %1168, ptr %1165, align 8
  %2134 = add i64 %1164, 8
  %2135 = inttoptr i64 %2134 to ptr
  store i64 %2130, ptr %2135, align 8
  br label %2188
2136:
  store i64 %1168, ptr %1165, align 8
  %2137 = add i64 %1164, 8
  %2138 = inttoptr i64 %2137 to ptr
  store i64 %2041, ptr %2138, align 8
  br label %2188
2139:
  %2140 = phi i64 [ %2143, %76 ], [ %2166, %2161 ], [ %2143, %2154 ]
  %2141 = icmp eq i64 %2145, %50
  br i1 %2141, label %1127, label %2142
2142:
  %2143 = phi i64 [ %44, %52 ], [ %2140, %2139 ]
  %2144 = phi i64 [ 0, %52 ], [ %2145, %2139 ]
  %2145 = add nuw nsw i64 %2144, 1
  %2146 = shl i64 %2144, 3
  %2147 = load i64, ptr %54, align 8
  %2148 = add i64 %2147, %2146
  %2149 = inttoptr i64 %2148 to ptr
  %2150 = load i64, ptr %2149, align 8
  %2151 = and i64 %2150, 4294967296
  %2152 = icmp eq i64 %2151, 0
  %2153 = load i64, ptr %40, align 8
  br i1 %2152, label %60, label %2154
2154:
  %2155 = shl nsw i64 %2143, 1
  %2156 = add nsw i64 %2153, %2155
  %2157 = inttoptr i64 %2156 to ptr
  %2158 = load i32, ptr %2157, align 4
  %2159 = and i32 %2158, -2
  %2160 = icmp eq i32 %2159, 2
  br i1 %2160, label %2139, label %60
2161:
  %2162 = phi i64 [ %1118, %1112 ], [ %1111, %1108 ], [ %117, %114 ], [ %1118, %1121 ], [ %1031, %1124 ], [ %1031, %1028 ], [ 0, %569 ], [ 0, %561 ]
  %2163 = trunc i64 %2162 to i32
  %2164 = add i64 %62, %2
  %2165 = inttoptr i64 %2164 to ptr
  store i32 %2163, ptr %2165, align 4
  %2166 = lshr i64 %2162, 32
  br label %2139
2167:
  %2168 = phi i64 [ %1131, %1138 ], [ %2193, %2188 ]
  %2169 = phi i64 [ %1134, %1138 ], [ %2171, %2188 ]
  %2170 = phi i64 [ %47, %1138 ], [ %2172, %2188 ]
  %2171 = add nsw i64 %2169, -1
  %2172 = add i64 %2170, 4
  %2173 = inttoptr i64 %2170 to ptr
  %2174 = load i32, ptr %2173, align 4
  %2175 = zext i32 %2174 to i64
  %2176 = shl nuw nsw i64 %2175, 2
  %2177 = add i64 %2176, %1
  %2178 = inttoptr i64 %2177 to ptr
  %2179 = load i32, ptr %2178, align 4
  %2180 = zext i32 %2179 to i64
  %2181 = load i64, ptr %40, align 8
  %2182 = shl nsw i64 %2168, 1
  %2183 = add nsw i64 %2181, %2182
  %2184 = inttoptr i64 %2183 to ptr
  %2185 = load i32, ptr %2184, align 4
  %2186 = and i32 %2185, -2
  %2187 = icmp eq i32 %2186, 2
  br i1 %2187, label %1144, label %1153
2188:
  %2189 = phi i64 [ %2130, %2124 ], [ %2123, %2120 ], [ %1173, %1170 ], [ %2130, %2133 ], [ %2041, %2136 ], [ %2041, %2038 ], [ 0, %1576 ], [ 0, %1568 ]
  %2190 = trunc i64 %2189 to i32
  %2191 = add i64 %2176, %2
  %2192 = inttoptr i64 %2191 to ptr
  store i32 %2190, ptr %2192, align 4
  %2193 = lshr i64 %2189, 32
  %2194 = icmp sgt i64 %2169, 1
  br i1 %2194, label %2167, label %2195
2195:
  store i64 %47, ptr %46, align 8
  ret i64 0
}
define i64 @index_objects(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 32
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 512
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %8, %1
  br i1 %9, label %10, label %138
10:
  %11 = add i64 %5, 120
  %12 = inttoptr i64 %11 to ptr
  %13 = add i64 %5, 96
  %14 = inttoptr i64 %13 to ptr
  %15 = add i64 %5, 136
  %16 = inttoptr i64 %15 to ptr
  %17 = add i64 %5, 80
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %5, 88
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %5, 152
  %22 = inttoptr i64 %21 to ptr
  %23 = add i64 %5, 160
  %24 = inttoptr i64 %23 to ptr
  br label %25
25:
  %26 = phi i64 [ %8, %10 ], [ %286, %285 ]
  %27 = add nsw i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = icmp eq i32 %29, 0
  br i1 %30, label %31, label %34
31:
  %32 = add nsw i64 %26, 8
  %33 = icmp slt i64 %32, %1
  br i1 %33, label %285, label %138
34:
  %35 = ashr i64 %26, 1
  %36 = load i64, ptr %4, align 8
  %37 = and i64 %26, -2
  %38 = add nsw i64 %36, %37
  %39 = inttoptr i64 %38 to ptr
  %40 = load i32, ptr %39, align 4
  %41 = lshr i32 %40, 1
  %42 = zext nneg i32 %41 to i64
  %43 = and i64 %26, 14
  %44 = icmp eq i64 %43, 8
  br i1 %44, label %139, label %45
45:
  %46 = phi i64 [ %143, %139 ], [ 0, %34 ]
  %47 = add i64 %26, 8
  %48 = shl nuw nsw i64 %42, 2
  %49 = add nsw i64 %48, %47
  %50 = icmp sle i64 %49, %1
  %51 = icmp slt i64 %46, %35
  %52 = and i64 %46, 7
  %53 = icmp eq i64 %52, 0
  %54 = and i1 %51, %53
  %55 = select i1 %50, i1 %54, i1 false
  br i1 %55, label %144, label %287
56:
  %57 = add nsw i64 %27, 8
  br label %58
58:
  %59 = phi i64 [ 0, %56 ], [ %153, %152 ]
  %60 = icmp eq i64 %59, %42
  br i1 %60, label %61, label %152
61:
  %62 = shl nuw nsw i64 %42, 32
  %63 = or disjoint i64 %46, %62
  %64 = xor i64 %63, -7046029254386353131
  %65 = icmp ugt i32 %40, 7
  br i1 %65, label %66, label %89
66:
  %67 = add i64 %27, 16
  br label %68
68:
  %69 = phi i64 [ %85, %68 ], [ %64, %66 ]
  %70 = phi i64 [ %86, %68 ], [ 0, %66 ]
  %71 = shl i64 %70, 2
  %72 = add i64 %71, %57
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 4
  %75 = xor i64 %74, -6884282663029611473
  %76 = add i64 %67, %71
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 4
  %79 = xor i64 %78, %69
  %80 = zext i64 %75 to i128
  %81 = zext i64 %79 to i128
  %82 = mul nuw i128 %81, %80
  %83 = lshr i128 %82, 64
  %84 = xor i128 %83, %82
  %85 = trunc i128 %84 to i64
  %86 = add nuw nsw i64 %70, 4
  %87 = add nuw nsw i64 %70, 8
  %88 = icmp samesign ugt i64 %87, %42
  br i1 %88, label %89, label %68
89:
  %90 = phi i64 [ %64, %61 ], [ %85, %68 ]
  %91 = phi i64 [ 0, %61 ], [ %86, %68 ]
  %92 = icmp slt i64 %91, %42
  br i1 %92, label %93, label %109
93:
  %94 = phi i64 [ %106, %93 ], [ %90, %89 ]
  %95 = phi i64 [ %107, %93 ], [ %91, %89 ]
  %96 = shl i64 %95, 2
  %97 = add i64 %96, %57
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = zext i32 %99 to i64
  %101 = xor i64 %94, %100
  %102 = zext i64 %101 to i128
  %103 = mul nuw i128 %102, 15485907386658061715
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add nuw nsw i64 %95, 1
  %108 = icmp eq i64 %107, %42
  br i1 %108, label %109, label %93
109:
  %110 = phi i64 [ %90, %89 ], [ %106, %93 ]
  %111 = zext i64 %110 to i128
  %112 = mul nuw i128 %111, 15485907386658061715
  %113 = lshr i128 %112, 64
  %114 = xor i128 %113, %112
  %115 = trunc i128 %114 to i64
  %116 = and i64 %115, 4294967295
  %117 = lshr i64 %116, 24
  %118 = load i64, ptr %12, align 8
  %119 = shl nuw nsw i64 %117, 3
  %120 = add i64 %119, %118
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = load i64, ptr %14, align 8
  %124 = shl nuw nsw i64 %117, 7
  %125 = add nsw i64 %124, %123
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add nsw i64 %127, 1
  %129 = shl nsw i64 %128, 1
  %130 = add nsw i64 %122, -8
  %131 = shl nuw i64 1, %130
  %132 = icmp sgt i64 %129, %131
  br i1 %132, label %163, label %133
133:
  %134 = or disjoint i64 %119, 2048
  br label %249
135:
  %136 = add i64 %5, 144
  %137 = inttoptr i64 %136 to ptr
  store i64 1, ptr %137, align 8
  br label %287
138:
  store i64 %1, ptr %7, align 8
  br label %287
139:
  %140 = add i64 %38, 4
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  br label %45
144:
  br i1 %44, label %145, label %56
145:
  %146 = shl nuw nsw i64 %46, 1
  %147 = add nsw i64 %146, %36
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = lshr i32 %149, 1
  %151 = icmp eq i32 %150, %41
  br i1 %151, label %56, label %287
152:
  %153 = add nuw nsw i64 %59, 1
  %154 = shl i64 %59, 2
  %155 = add i64 %154, %57
  %156 = inttoptr i64 %155 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = zext i32 %157 to i64
  %159 = and i64 %158, 3
  %160 = icmp ne i64 %159, 0
  %161 = icmp sgt i64 %35, %158
  %162 = or i1 %161, %160
  br i1 %162, label %58, label %287
163:
  %164 = shl i64 16, %122
  %165 = load i64, ptr %16, align 8
  %166 = icmp sgt i64 %164, %165
  br i1 %166, label %135, label %167
167:
  %168 = load i64, ptr %18, align 8
  %169 = or disjoint i64 %119, 2048
  %170 = shl i64 %169, %130
  %171 = add nsw i64 %168, %170
  %172 = icmp eq i64 %130, 63
  %173 = select i1 %172, i64 0, i64 %131
  %174 = icmp sgt i64 %173, 0
  br i1 %174, label %175, label %196
175:
  %176 = add nsw i64 %122, -7
  %177 = shl i64 %169, %176
  %178 = shl nsw i64 -1, %176
  %179 = xor i64 %178, -1
  br label %213
180:
  %181 = load i64, ptr %18, align 8
  %182 = add nsw i64 %181, %177
  %183 = lshr i64 %219, 32
  %184 = and i64 %183, %179
  %185 = shl nuw nsw i64 %184, 3
  %186 = add i64 %182, %185
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %230, label %221
190:
  %191 = icmp eq i64 %215, %173
  br i1 %191, label %192, label %213
192:
  %193 = load i64, ptr %12, align 8
  %194 = add i64 %193, %119
  %195 = inttoptr i64 %194 to ptr
  br label %196
196:
  %197 = phi ptr [ %195, %192 ], [ %121, %167 ]
  %198 = atomicrmw add ptr %197, i64 1 acq_rel, align 8
  %199 = add nsw i64 %122, 1
  br label %232
200:
  store atomic i64 %247, ptr %20 release, align 8
  %201 = icmp sgt i64 %242, %122
  %202 = icmp sgt i64 %122, 12
  %203 = and i1 %202, %201
  br i1 %203, label %204, label %249
204:
  %205 = load i64, ptr %18, align 8
  %206 = shl i64 2048, %130
  %207 = add nsw i64 %205, %206
  %208 = load i64, ptr %22, align 8
  %209 = shl i64 8, %122
  %210 = load i64, ptr %24, align 8
  %211 = inttoptr i64 %208 to ptr
  %212 = tail call i64 %211(i64 %207, i64 %209, i64 %210)
  br label %249
213:
  %214 = phi i64 [ 0, %175 ], [ %215, %190 ]
  %215 = add nuw nsw i64 %214, 1
  %216 = shl i64 %214, 3
  %217 = add i64 %171, %216
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = icmp eq i64 %219, 0
  br i1 %220, label %190, label %180
221:
  %222 = phi i64 [ %224, %221 ], [ %184, %180 ]
  %223 = add nuw nsw i64 %222, 1
  %224 = and i64 %223, %179
  %225 = shl i64 %224, 3
  %226 = add i64 %225, %182
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = icmp eq i64 %228, 0
  br i1 %229, label %230, label %221
230:
  %231 = phi ptr [ %187, %180 ], [ %227, %221 ]
  store atomic i64 %219, ptr %231 release, align 8
  br label %190
232:
  %233 = phi i64 [ %199, %196 ], [ %247, %232 ]
  %234 = phi i64 [ %199, %196 ], [ %242, %232 ]
  %235 = phi i64 [ 0, %196 ], [ %236, %232 ]
  %236 = add nuw nsw i64 %235, 1
  %237 = shl i64 %235, 3
  %238 = load i64, ptr %12, align 8
  %239 = add i64 %238, %237
  %240 = inttoptr i64 %239 to ptr
  %241 = load atomic i64, ptr %240 acquire, align 8
  %242 = tail call i64 @llvm.smin.i64(i64 %241, i64 %234)
  %243 = load i64, ptr %12, align 8
  %244 = add i64 %243, %237
  %245 = inttoptr i64 %244 to ptr
  %246 = load atomic i64, ptr %245 acquire, align 8
  %247 = tail call i64 @llvm.smax.i64(i64 %246, i64 %233)
  %248 = icmp eq i64 %236, 256
  br i1 %248, label %200, label %232
249:
  %250 = phi i64 [ %134, %133 ], [ %169, %200 ], [ %169, %204 ]
  %251 = phi i64 [ %122, %133 ], [ %199, %200 ], [ %199, %204 ]
  %252 = load i64, ptr %14, align 8
  %253 = add nsw i64 %252, %124
  %254 = inttoptr i64 %253 to ptr
  store i64 %128, ptr %254, align 8
  %255 = load i64, ptr %18, align 8
  %256 = add nsw i64 %251, -8
  %257 = shl i64 %250, %256
  %258 = add nsw i64 %255, %257
  %259 = shl nuw i64 %116, 32
  %260 = or i64 %259, %35
  %261 = shl nsw i64 -1, %256
  %262 = xor i64 %261, -1
  %263 = lshr i64 %260, 32
  %264 = and i64 %263, %262
  %265 = shl nuw nsw i64 %264, 3
  %266 = add i64 %258, %265
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %279, label %270
270:
  %271 = phi i64 [ %273, %270 ], [ %264, %249 ]
  %272 = add nuw nsw i64 %271, 1
  %273 = and i64 %272, %262
  %274 = shl i64 %273, 3
  %275 = add i64 %274, %258
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %279, label %270
279:
  %280 = phi ptr [ %267, %249 ], [ %276, %270 ]
  store atomic i64 %260, ptr %280 release, align 8
  %281 = add nuw nsw i64 %48, 7
  %282 = and i64 %281, 17179869176
  %283 = add i64 %282, %47
  %284 = icmp slt i64 %283, %1
  br i1 %284, label %285, label %138
285:
  %286 = phi i64 [ %283, %279 ], [ %32, %31 ]
  br label %25
287:
  %288 = phi i64 [ 1, %138 ], [ 0, %135 ], [ 0, %152 ], [ 0, %145 ], [ 0, %45 ]
  ret i64 %288
}
define i64 @close_blocks(i64 %0) nounwind {
  %2 = add i64 %0, 96
  %3 = inttoptr i64 %2 to ptr
  %4 = add i64 %0, 104
  %5 = inttoptr i64 %4 to ptr
  br label %16
6:
  %7 = add i64 %0, 128
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add nsw i64 %9, 1
  store i64 %10, ptr %8, align 8
  %11 = add i64 %0, 512
  %12 = inttoptr i64 %11 to ptr
  %13 = load atomic i64, ptr %12 acquire, align 8
  %14 = add i64 %0, 112
  %15 = inttoptr i64 %14 to ptr
  br label %27
16:
  %17 = phi i64 [ 0, %1 ], [ %18, %16 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = shl nsw i64 %17, 7
  %20 = load i64, ptr %3, align 8
  %21 = load i64, ptr %5, align 8
  %22 = or disjoint i64 %19, 8
  %23 = add i64 %22, %20
  %24 = inttoptr i64 %21 to ptr
  %25 = tail call i64 %24(i64 %23)
  %26 = icmp eq i64 %18, 256
  br i1 %26, label %6, label %16
27:
  %28 = phi i64 [ 0, %6 ], [ %29, %27 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = shl nsw i64 %28, 7
  %31 = load i64, ptr %3, align 8
  %32 = load i64, ptr %15, align 8
  %33 = or disjoint i64 %30, 8
  %34 = add i64 %33, %31
  %35 = inttoptr i64 %32 to ptr
  %36 = tail call i64 %35(i64 %34)
  %37 = icmp eq i64 %29, 256
  br i1 %37, label %38, label %27
38:
  ret i64 %13
}
define i64 @make_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @make_subset(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %2, 7
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %24
7:
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = shl nsw i64 %2, 1
  %14 = add nsw i64 %12, %13
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = lshr i32 %16, 1
  %18 = zext nneg i32 %17 to i64
  %19 = load i64, ptr %9, align 8
  %20 = sub nsw i64 %19, %1
  %21 = shl nuw nsw i64 %18, 2
  %22 = icmp eq i64 %20, %21
  br i1 %22, label %23, label %24
23:
  store i64 %1, ptr %9, align 8
  br label %26
24:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %1, i64 0)
  %25 = load i64, ptr %4, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %24 ], [ %2, %23 ]
  ret i64 %27
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  %6 = shl i64 %3, 32
  %7 = or i64 %6, %2
  %8 = add nsw i64 %1, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061697
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 18
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %31, label %29
29:
  %30 = phi i64 [ %26, %4 ], [ 0, %71 ], [ 0, %43 ], [ %205, %203 ], [ %205, %295 ]
  store i64 %30, ptr %0, align 8
  ret void
31:
  %32 = and i64 %2, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %2, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %37, label %43
37:
  %38 = and i64 %3, 1
  %39 = icmp ne i64 %38, 0
  %40 = and i64 %3, 255
  %41 = icmp eq i64 %40, 10
  %42 = or i1 %39, %41
  br i1 %42, label %48, label %43
43:
  %44 = add i64 %1, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %29
48:
  br i1 %39, label %49, label %51
49:
  %50 = ashr i64 %6, 33
  br label %208
51:
  %52 = ashr i64 %3, 32
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %54, label %208
54:
  %55 = add i64 %1, 32
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add i64 %57, 200
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = lshr i64 %3, 8
  %62 = xor i64 %61, -1
  %63 = shl nsw i64 %62, 3
  %64 = add i64 %60, %63
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = add nsw i64 %66, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = sext i32 %69 to i64
  br label %208
71:
  %72 = add i64 %1, 40
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = or i64 %74, 1
  store i64 %75, ptr %73, align 8
  br label %29
76:
  %77 = add i64 %1, 32
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %79, 200
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = lshr i64 %2, 8
  %84 = xor i64 %83, -1
  %85 = shl nsw i64 %84, 3
  %86 = add i64 %82, %85
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add nsw i64 %88, 40
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = sext i32 %91 to i64
  br label %240
93:
  %94 = shl nsw i64 %283, 1
  %95 = or disjoint i64 %94, 1
  br label %288
96:
  %97 = trunc i64 %283 to i32
  %98 = inttoptr i64 %281 to ptr
  store i32 %97, ptr %98, align 4
  store i64 %281, ptr %243, align 8
  %99 = load i64, ptr %277, align 8
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %101, label %288
101:
  %102 = load i64, ptr %279, align 8
  %103 = add i64 %102, 200
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = load i32, ptr %98, align 4
  %107 = zext i32 %106 to i64
  %108 = xor i64 %107, -7046029258681320427
  %109 = zext i64 %108 to i128
  %110 = mul nuw i128 %109, 15485907386658061715
  %111 = lshr i128 %110, 64
  %112 = and i128 %110, 18446744073709551615
  %113 = xor i128 %111, %112
  %114 = mul nuw i128 %113, 15485907386658061715
  %115 = lshr i128 %114, 64
  %116 = xor i128 %115, %114
  %117 = trunc i128 %116 to i64
  %118 = and i64 %117, 4294967295
  %119 = lshr i64 %117, 13
  %120 = and i64 %119, 524280
  %121 = add i64 %105, 64
  %122 = add i64 %121, %120
  %123 = add i64 %105, 32
  %124 = inttoptr i64 %123 to ptr
  %125 = add i64 %105, 8
  %126 = inttoptr i64 %125 to ptr
  %127 = inttoptr i64 %105 to ptr
  %128 = add i64 %105, 16
  %129 = inttoptr i64 %128 to ptr
  %130 = add i64 %105, 24
  %131 = inttoptr i64 %130 to ptr
  br label %132
132:
  %133 = phi i64 [ %118, %101 ], [ %192, %188 ]
  %134 = phi i64 [ %122, %101 ], [ %191, %188 ]
  %135 = inttoptr i64 %134 to ptr
  %136 = load atomic i64, ptr %135 acquire, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %171
138:
  %139 = cmpxchg ptr %124, i64 0, i64 1 acq_rel acquire, align 8
  %140 = extractvalue { i64, i1 } %139, 1
  br i1 %140, label %144, label %141
141:
  %142 = cmpxchg ptr %124, i64 0, i64 1 acq_rel acquire, align 8
  %143 = extractvalue { i64, i1 } %142, 1
  br i1 %143, label %144, label %141
144:
  %145 = load i64, ptr %126, align 8
  %146 = load i64, ptr %127, align 8
  %147 = add nsw i64 %145, 48
  %148 = load i64, ptr %129, align 8
  %149 = icmp sgt i64 %147, %148
  br i1 %149, label %170, label %150
150:
  %151 = load i64, ptr %131, align 8
  %152 = icmp slt i64 %146, %151
  br i1 %152, label %153, label %170
153:
  %154 = load i64, ptr %135, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %156, label %170
156:
  %157 = trunc i64 %146 to i32
  %158 = add i64 %145, 32
  %159 = inttoptr i64 %158 to ptr
  store i32 %157, ptr %159, align 4
  %160 = add i64 %145, 36
  %161 = inttoptr i64 %160 to ptr
  store i32 1, ptr %161, align 4
  %162 = add i64 %145, 40
  %163 = load i32, ptr %98, align 4
  %164 = inttoptr i64 %162 to ptr
  store i32 %163, ptr %164, align 4
  %165 = xor i64 %146, -1
  %166 = shl i64 %165, 3
  %167 = add i64 %166, %105
  %168 = inttoptr i64 %167 to ptr
  store i64 %145, ptr %168, align 8
  store i64 %147, ptr %126, align 8
  %169 = add nsw i64 %146, 1
  store atomic i64 %169, ptr %127 release, align 8
  store atomic i64 %145, ptr %135 release, align 8
  br label %170
170:
  store atomic i64 0, ptr %124 release, align 8
  br label %171
171:
  %172 = load atomic i64, ptr %135 acquire, align 8
  %173 = icmp eq i64 %172, 0
  br i1 %173, label %200, label %174
174:
  %175 = add i64 %172, 36
  %176 = inttoptr i64 %175 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = icmp eq i32 %177, 1
  br i1 %178, label %179, label %188
179:
  %180 = add nsw i64 %172, 40
  %181 = inttoptr i64 %180 to ptr
  %182 = load <8 x i32>, ptr %181, align 4
  %183 = load <8 x i32>, ptr %98, align 4
  %184 = icmp ne <8 x i32> %182, %183
  %185 = bitcast <8 x i1> %184 to i8
  %186 = and i8 %185, 1
  %187 = icmp eq i8 %186, 0
  br i1 %187, label %193, label %188
188:
  %189 = shl nuw nsw i64 %133, 3
  %190 = and i64 %189, 24
  %191 = add nsw i64 %172, %190
  %192 = lshr i64 %133, 2
  br label %132
193:
  %194 = add i64 %172, 32
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = zext i32 %196 to i64
  %198 = shl nuw nsw i64 %197, 8
  %199 = or disjoint i64 %198, 10
  br label %288
200:
  %201 = load i64, ptr %277, align 8
  %202 = or i64 %201, 1
  store i64 %202, ptr %277, align 8
  br label %288
203:
  %204 = phi ptr [ %273, %271 ], [ %277, %288 ]
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %244, i64 0)
  %205 = load i64, ptr %5, align 8
  %206 = load i64, ptr %204, align 8
  %207 = icmp eq i64 %206, 0
  br i1 %207, label %295, label %29
208:
  %209 = phi i64 [ %50, %49 ], [ %70, %54 ], [ %52, %51 ]
  br i1 %33, label %235, label %210
210:
  %211 = ashr i64 %2, 32
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %213, label %232
213:
  %214 = add i64 %1, 32
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %216, 200
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = lshr i64 %2, 8
  %221 = xor i64 %220, -1
  %222 = shl nsw i64 %221, 3
  %223 = add i64 %219, %222
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = add nsw i64 %225, 40
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = sext i32 %228 to i64
  %230 = sub nsw i64 %209, %229
  %231 = icmp sgt i64 %230, 16777216
  br i1 %231, label %71, label %76
232:
  %233 = sub nsw i64 %209, %211
  %234 = icmp sgt i64 %233, 16777216
  br i1 %234, label %71, label %240
235:
  %236 = shl i64 %2, 32
  %237 = ashr i64 %236, 33
  %238 = sub nsw i64 %209, %237
  %239 = icmp sgt i64 %238, 16777216
  br i1 %239, label %71, label %240
240:
  %241 = phi i64 [ %211, %232 ], [ %92, %76 ], [ %237, %235 ]
  %242 = add i64 %1, 48
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  br i1 %39, label %245, label %247
245:
  %246 = ashr i64 %6, 33
  br label %267
247:
  %248 = ashr i64 %3, 32
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %250, label %267
250:
  %251 = add i64 %1, 32
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = add i64 %253, 200
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = lshr i64 %3, 8
  %258 = xor i64 %257, -1
  %259 = shl nsw i64 %258, 3
  %260 = add i64 %256, %259
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = add nsw i64 %262, 40
  %264 = inttoptr i64 %263 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = sext i32 %265 to i64
  br label %267
267:
  %268 = phi i64 [ %246, %245 ], [ %266, %250 ], [ %248, %247 ]
  %269 = sub nsw i64 %268, %241
  %270 = icmp sgt i64 %269, -1
  br i1 %270, label %274, label %271
271:
  %272 = add i64 %1, 40
  %273 = inttoptr i64 %272 to ptr
  br label %203
274:
  %275 = add nuw nsw i64 %269, 1
  %276 = add i64 %1, 40
  %277 = inttoptr i64 %276 to ptr
  %278 = add i64 %1, 32
  %279 = inttoptr i64 %278 to ptr
  br label %280
280:
  %281 = phi i64 [ %244, %274 ], [ %293, %288 ]
  %282 = phi i64 [ %275, %274 ], [ %284, %288 ]
  %283 = phi i64 [ %241, %274 ], [ %285, %288 ]
  %284 = add nsw i64 %282, -1
  %285 = add nsw i64 %283, 1
  %286 = add nsw i64 %283, 1073741824
  %287 = icmp ult i64 %286, 2147483648
  br i1 %287, label %93, label %96
288:
  %289 = phi i64 [ %95, %93 ], [ 0, %96 ], [ %199, %193 ], [ 0, %200 ]
  %290 = load i64, ptr %243, align 8
  %291 = trunc i64 %289 to i32
  %292 = inttoptr i64 %290 to ptr
  store i32 %291, ptr %292, align 4
  %293 = add nsw i64 %290, 4
  store i64 %293, ptr %243, align 8
  %294 = icmp sgt i64 %282, 1
  br i1 %294, label %280, label %203
295:
  store i64 %7, ptr %20, align 8
  %296 = shl i64 %205, 32
  %297 = or disjoint i64 %296, 18
  store i64 %297, ptr %18, align 8
  br label %29
}
define i64 @interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @11(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  store i64 0, ptr %7, align 8
  %8 = and i64 %2, 7
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %15, label %10
10:
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = or i64 %13, 1
  store i64 %14, ptr %12, align 8
  br label %18
15:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %1, i64 %2, i64 %3)
  %16 = load i64, ptr %6, align 8
  %17 = icmp sgt i64 %16, -1
  br i1 %17, label %18, label %20
18:
  %19 = phi i64 [ %41, %20 ], [ 0, %10 ], [ %2, %15 ], [ %119, %116 ], [ %119, %136 ]
  store i64 %19, ptr %0, align 8
  ret void
20:
  %21 = shl i64 %3, 32
  %22 = or i64 %21, %2
  %23 = add nsw i64 %1, 35914240
  %24 = xor i64 %22, -7046029254386353131
  %25 = zext i64 %24 to i128
  %26 = mul nuw i128 %25, 15485907386658061701
  %27 = lshr i128 %26, 64
  %28 = xor i128 %27, %26
  %29 = trunc i128 %28 to i64
  %30 = and i64 %29, 32752
  %31 = add nsw i64 %23, %30
  %32 = add i64 %31, 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = inttoptr i64 %31 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = and i64 %34, 4294967295
  %38 = icmp ne i64 %36, %22
  %39 = icmp ne i64 %37, 22
  %40 = or i1 %38, %39
  %41 = lshr i64 %34, 32
  %42 = icmp eq i64 %41, 0
  %43 = or i1 %42, %40
  br i1 %43, label %44, label %18
44:
  %45 = add i64 %1, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = shl nsw i64 %2, 1
  %49 = add nsw i64 %47, %48
  %50 = add nsw i64 %49, 8
  %51 = inttoptr i64 %49 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = lshr i32 %52, 1
  %54 = zext nneg i32 %53 to i64
  %55 = icmp eq i32 %53, 0
  br i1 %55, label %56, label %57
56:
  br label %76
57:
  %58 = phi i64 [ %72, %57 ], [ 0, %44 ]
  %59 = phi i64 [ %70, %57 ], [ %54, %44 ]
  %60 = add nsw i64 %59, %58
  %61 = ashr i64 %60, 1
  %62 = shl i64 %61, 2
  %63 = add i64 %62, %50
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = zext i32 %65 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %66, i64 %3)
  %67 = load i64, ptr %5, align 8
  %68 = icmp slt i64 %67, 0
  %69 = add nsw i64 %61, 1
  %70 = select i1 %68, i64 %59, i64 %61
  %71 = select i1 %68, i64 %69, i64 %58
  %72 = freeze i64 %71
  %73 = icmp slt i64 %72, %70
  br i1 %73, label %57, label %74
74:
  %75 = icmp sgt i64 %72, 0
  br i1 %75, label %81, label %76
76:
  %77 = phi i64 [ 0, %56 ], [ %72, %74 ]
  %78 = add i64 %1, 48
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  br label %88
81:
  %82 = add nuw i64 %72, 7
  %83 = lshr i64 %82, 3
  %84 = add i64 %1, 48
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = icmp eq i64 %83, 0
  br i1 %87, label %88, label %104
88:
  %89 = phi i64 [ %80, %76 ], [ %86, %81 ], [ %86, %104 ]
  %90 = phi ptr [ %79, %76 ], [ %85, %81 ], [ %85, %104 ]
  %91 = phi i64 [ %77, %76 ], [ %72, %81 ], [ %72, %104 ]
  %92 = shl nsw i64 %91, 2
  %93 = add nsw i64 %89, %92
  %94 = trunc i64 %3 to i32
  %95 = inttoptr i64 %93 to ptr
  store i32 %94, ptr %95, align 4
  %96 = add nsw i64 %93, 4
  store i64 %96, ptr %90, align 8
  %97 = add nsw i64 %92, %50
  %98 = sub nsw i64 %54, %91
  %99 = add nuw nsw i64 %98, 7
  %100 = lshr i64 %99, 3
  %101 = icmp slt i64 %98, 1
  %102 = icmp eq i64 %100, 0
  %103 = select i1 %101, i1 true, i1 %102
  br i1 %103, label %116, label %124
104:
  %105 = phi i64 [ %107, %104 ], [ %83, %81 ]
  %106 = phi i64 [ %108, %104 ], [ 0, %81 ]
  %107 = add nsw i64 %105, -1
  %108 = add nuw i64 %106, 8
  %109 = shl nsw i64 %106, 2
  %110 = add nsw i64 %109, %50
  %111 = add nsw i64 %109, %86
  %112 = inttoptr i64 %110 to ptr
  %113 = load <8 x i32>, ptr %112, align 4
  %114 = inttoptr i64 %111 to ptr
  store <8 x i32> %113, ptr %114, align 4
  %115 = icmp samesign ugt i64 %105, 1
  br i1 %115, label %104, label %88
116:
  %117 = shl nsw i64 %98, 2
  %118 = add nsw i64 %96, %117
  store i64 %118, ptr %90, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %89, i64 0)
  %119 = load i64, ptr %7, align 8
  %120 = add i64 %1, 40
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %136, label %18
124:
  %125 = phi i64 [ %128, %124 ], [ 0, %88 ]
  %126 = phi i64 [ %127, %124 ], [ %100, %88 ]
  %127 = add nsw i64 %126, -1
  %128 = add nuw i64 %125, 8
  %129 = shl nsw i64 %125, 2
  %130 = add nsw i64 %97, %129
  %131 = add nsw i64 %129, %96
  %132 = inttoptr i64 %130 to ptr
  %133 = load <8 x i32>, ptr %132, align 4
  %134 = inttoptr i64 %131 to ptr
  store <8 x i32> %133, ptr %134, align 4
  %135 = icmp samesign ugt i64 %126, 1
  br i1 %135, label %124, label %116
136:
  store i64 %22, ptr %35, align 8
  %137 = shl i64 %119, 32
  %138 = or disjoint i64 %137, 22
  store i64 %138, ptr %33, align 8
  br label %18
}
define i64 @insert(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @12(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @remove(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = shl i64 %2, 32
  %8 = or i64 %7, %1
  %9 = add nsw i64 %0, 35914240
  %10 = xor i64 %8, -7046029254386353131
  %11 = zext i64 %10 to i128
  %12 = mul nuw i128 %11, 15485907386658061705
  %13 = lshr i128 %12, 64
  %14 = xor i128 %13, %12
  %15 = trunc i128 %14 to i64
  %16 = and i64 %15, 32752
  %17 = add nsw i64 %9, %16
  %18 = add i64 %17, 8
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = inttoptr i64 %17 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = and i64 %20, 4294967295
  %24 = icmp ne i64 %22, %8
  %25 = icmp ne i64 %23, 26
  %26 = or i1 %24, %25
  %27 = lshr i64 %20, 32
  %28 = icmp eq i64 %27, 0
  %29 = or i1 %28, %26
  br i1 %29, label %30, label %150
30:
  %31 = and i64 %1, 7
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %38, label %33
33:
  %34 = add i64 %0, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = or i64 %36, 1
  store i64 %37, ptr %35, align 8
  br label %150
38:
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %1, i64 %2)
  %39 = load i64, ptr %5, align 8
  %40 = icmp slt i64 %39, 0
  %41 = add i64 %0, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl nsw i64 %1, 1
  br i1 %40, label %45, label %80
45:
  %46 = add nsw i64 %43, %44
  %47 = add i64 %46, 4
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = zext i32 %49 to i64
  %51 = and i64 %2, 1
  %52 = icmp ne i64 %51, 0
  %53 = and i64 %2, 255
  %54 = icmp eq i64 %53, 10
  %55 = or i1 %52, %54
  %56 = and i64 %2, 2
  %57 = icmp eq i64 %56, 0
  %58 = select i1 %57, i64 4, i64 255
  %59 = and i64 %58, %2
  %60 = select i1 %55, i64 1, i64 %59
  %61 = icmp eq i64 %60, %50
  %62 = icmp eq i32 %49, 14
  %63 = or i1 %62, %61
  %64 = icmp eq i64 %60, 14
  %65 = or i1 %64, %63
  br i1 %65, label %71, label %66
66:
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = or i64 %69, 1
  store i64 %70, ptr %68, align 8
  br label %89
71:
  %72 = and i64 %2, 3
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %89
74:
  %75 = add nsw i64 %46, 8
  %76 = inttoptr i64 %46 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = lshr i32 %77, 1
  %79 = zext nneg i32 %78 to i64
  call fastcc void @3(ptr %4, i64 %0, i64 %75, i64 %79, i64 %2)
  br label %89
80:
  %81 = or disjoint i64 %44, 8
  %82 = add i64 %43, %81
  %83 = add i64 %0, 48
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add nuw i64 %39, 7
  %87 = lshr i64 %86, 3
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %97, label %115
89:
  %90 = add i64 %0, 40
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %94, label %150
94:
  store i64 %8, ptr %21, align 8
  %95 = shl i64 %1, 32
  %96 = or disjoint i64 %95, 26
  store i64 %96, ptr %19, align 8
  br label %150
97:
  %98 = shl i64 %39, 2
  %99 = add nsw i64 %85, %98
  store i64 %99, ptr %84, align 8
  %100 = add i64 %98, 4
  %101 = add nsw i64 %100, %82
  %102 = load i64, ptr %42, align 8
  %103 = add nsw i64 %102, %44
  %104 = inttoptr i64 %103 to ptr
  %105 = load i32, ptr %104, align 4
  %106 = lshr i32 %105, 1
  %107 = zext nneg i32 %106 to i64
  %108 = xor i64 %39, -1
  %109 = add nsw i64 %107, %108
  %110 = add nuw nsw i64 %109, 7
  %111 = lshr i64 %110, 3
  %112 = icmp slt i64 %109, 1
  %113 = icmp eq i64 %111, 0
  %114 = select i1 %112, i1 true, i1 %113
  br i1 %114, label %127, label %135
115:
  %116 = phi i64 [ %118, %115 ], [ %87, %80 ]
  %117 = phi i64 [ %119, %115 ], [ 0, %80 ]
  %118 = add nsw i64 %116, -1
  %119 = add nuw i64 %117, 8
  %120 = shl nsw i64 %117, 2
  %121 = add nsw i64 %120, %82
  %122 = add nsw i64 %120, %85
  %123 = inttoptr i64 %121 to ptr
  %124 = load <8 x i32>, ptr %123, align 4
  %125 = inttoptr i64 %122 to ptr
  store <8 x i32> %124, ptr %125, align 4
  %126 = icmp samesign ugt i64 %116, 1
  br i1 %126, label %115, label %97
127:
  %128 = shl nsw i64 %109, 2
  %129 = add nsw i64 %128, %99
  store i64 %129, ptr %84, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %0, i64 %85, i64 0)
  %130 = load i64, ptr %6, align 8
  %131 = add i64 %0, 40
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %147, label %150
135:
  %136 = phi i64 [ %138, %135 ], [ %111, %97 ]
  %137 = phi i64 [ %139, %135 ], [ 0, %97 ]
  %138 = add nsw i64 %136, -1
  %139 = add nuw i64 %137, 8
  %140 = shl nsw i64 %137, 2
  %141 = add nsw i64 %101, %140
  %142 = add nsw i64 %140, %99
  %143 = inttoptr i64 %141 to ptr
  %144 = load <8 x i32>, ptr %143, align 4
  %145 = inttoptr i64 %142 to ptr
  store <8 x i32> %144, ptr %145, align 4
  %146 = icmp samesign ugt i64 %136, 1
  br i1 %146, label %135, label %127
147:
  store i64 %8, ptr %21, align 8
  %148 = shl i64 %130, 32
  %149 = or disjoint i64 %148, 26
  store i64 %149, ptr %19, align 8
  br label %150
150:
  %151 = phi i64 [ %1, %94 ], [ %27, %3 ], [ 0, %33 ], [ %1, %89 ], [ %130, %127 ], [ %130, %147 ]
  ret i64 %151
}
define internal fastcc void @13(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = or i64 %3, %2
  %9 = and i64 %8, 7
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %16, label %11
11:
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = or i64 %14, 1
  store i64 %15, ptr %13, align 8
  br label %40
16:
  %17 = add i64 %1, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl nsw i64 %2, 1
  %21 = add nsw i64 %19, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = lshr i32 %23, 1
  %25 = shl nsw i64 %3, 1
  %26 = add nsw i64 %19, %25
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = lshr i32 %28, 1
  %30 = icmp samesign ult i32 %24, %29
  %31 = select i1 %30, i64 %2, i64 %3
  %32 = select i1 %30, i64 %3, i64 %2
  %33 = icmp eq i64 %3, %2
  br i1 %33, label %40, label %34
34:
  %35 = shl nsw i64 %31, 1
  %36 = add nsw i64 %35, %19
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = icmp ult i32 %38, 2
  br i1 %39, label %40, label %99
40:
  %41 = phi i64 [ %63, %42 ], [ 0, %72 ], [ %106, %101 ], [ 0, %11 ], [ %32, %16 ], [ %32, %34 ], [ %94, %77 ], [ %94, %107 ]
  store i64 %41, ptr %0, align 8
  ret void
42:
  %43 = shl i64 %31, 32
  %44 = or i64 %43, %32
  %45 = add nsw i64 %1, 35652096
  %46 = xor i64 %44, -7046029254386353131
  %47 = zext i64 %46 to i128
  %48 = mul nuw i128 %47, 15485907386658061709
  %49 = lshr i128 %48, 64
  %50 = xor i128 %49, %48
  %51 = trunc i128 %50 to i64
  %52 = and i64 %51, 262128
  %53 = add nsw i64 %45, %52
  %54 = add i64 %53, 8
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %53 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = and i64 %56, 4294967295
  %60 = icmp ne i64 %58, %44
  %61 = icmp ne i64 %59, 30
  %62 = or i1 %60, %61
  %63 = lshr i64 %56, 32
  %64 = icmp eq i64 %63, 0
  %65 = or i1 %64, %62
  br i1 %65, label %66, label %40
66:
  %67 = shl nsw i64 %32, 1
  %68 = add nsw i64 %67, %19
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = icmp ugt i32 %70, 33554433
  br i1 %71, label %72, label %77
72:
  %73 = add i64 %1, 40
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = or i64 %75, 1
  store i64 %76, ptr %74, align 8
  br label %40
77:
  %78 = add i64 %1, 48
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add nsw i64 %68, 8
  %82 = shl nuw nsw i32 %70, 1
  %83 = and i32 %82, 134217724
  %84 = zext nneg i32 %83 to i64
  %85 = add nsw i64 %81, %84
  %86 = add nsw i64 %36, 8
  %87 = lshr i32 %38, 1
  %88 = zext nneg i32 %87 to i64
  %89 = shl nuw nsw i64 %88, 2
  %90 = add nsw i64 %89, %86
  store i64 0, ptr %6, align 8
  call fastcc void @9(ptr %6, i64 %1, i64 %81, i64 %85, i64 %86, i64 %90, i64 %80)
  %91 = load i64, ptr %6, align 8
  %92 = sub nsw i64 %91, %80
  %93 = ashr i64 %92, 2
  store i64 0, ptr %7, align 8
  call fastcc void @8(ptr %7, i64 %1, i64 %80, i64 %80, i64 %93)
  %94 = load i64, ptr %7, align 8
  %95 = add i64 %1, 40
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %107, label %40
99:
  %100 = icmp ult i32 %38, 4
  br i1 %100, label %101, label %42
101:
  %102 = add nsw i64 %36, 8
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = zext i32 %104 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @12(ptr %5, i64 %1, i64 %32, i64 %105)
  %106 = load i64, ptr %5, align 8
  br label %40
107:
  store i64 %44, ptr %57, align 8
  %108 = shl i64 %94, 32
  %109 = or disjoint i64 %108, 30
  store i64 %109, ptr %55, align 8
  br label %40
}
define i64 @union(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @13(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @14(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = shl i64 %3, 32
  %10 = or i64 %9, %2
  %11 = add nsw i64 %1, 35652096
  %12 = xor i64 %10, -7046029254386353131
  %13 = zext i64 %12 to i128
  %14 = xor i64 %4, -2960836687051489901
  %15 = zext i64 %14 to i128
  %16 = mul nuw i128 %13, %15
  %17 = lshr i128 %16, 64
  %18 = xor i128 %17, %16
  %19 = trunc i128 %18 to i64
  %20 = and i64 %19, 262128
  %21 = add nsw i64 %11, %20
  %22 = add i64 %21, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %21 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = and i64 %24, 4294967295
  %28 = icmp ne i64 %26, %10
  %29 = icmp ne i64 %27, %4
  %30 = or i1 %28, %29
  %31 = lshr i64 %24, 32
  %32 = icmp eq i64 %31, 0
  %33 = or i1 %32, %30
  br i1 %33, label %36, label %34
34:
  %35 = phi i64 [ %31, %5 ], [ 0, %40 ], [ %131, %129 ], [ %131, %146 ]
  store i64 %35, ptr %0, align 8
  ret void
36:
  %37 = or i64 %3, %2
  %38 = and i64 %37, 7
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %45, label %40
40:
  %41 = add i64 %1, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %42, align 8
  br label %34
45:
  %46 = add i64 %1, 48
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %1, 32
  %50 = inttoptr i64 %49 to ptr
  %51 = shl nsw i64 %2, 1
  %52 = load i64, ptr %50, align 8
  %53 = add nsw i64 %52, %51
  %54 = inttoptr i64 %53 to ptr
  %55 = load i32, ptr %54, align 4
  %56 = lshr i32 %55, 1
  %57 = icmp eq i32 %56, 0
  br i1 %57, label %58, label %61
58:
  %59 = add i64 %1, 40
  %60 = inttoptr i64 %59 to ptr
  br label %129
61:
  %62 = zext nneg i32 %56 to i64
  %63 = add i64 %51, 8
  %64 = shl nsw i64 %3, 1
  %65 = add i64 %1, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = icmp ne i64 %4, 34
  br label %134
68:
  %69 = load i64, ptr %50, align 8
  %70 = add nsw i64 %69, %64
  %71 = add i64 %70, 4
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  %75 = and i64 %143, 1
  %76 = icmp ne i64 %75, 0
  %77 = and i64 %143, 255
  %78 = icmp eq i64 %77, 10
  %79 = or i1 %76, %78
  %80 = and i64 %143, 2
  %81 = icmp eq i64 %80, 0
  %82 = select i1 %81, i64 4, i64 255
  %83 = and i64 %82, %143
  %84 = select i1 %79, i64 1, i64 %83
  %85 = icmp eq i64 %84, %74
  %86 = icmp eq i32 %73, 14
  %87 = or i1 %86, %85
  %88 = icmp eq i64 %84, 14
  %89 = or i1 %88, %87
  br i1 %89, label %93, label %90
90:
  %91 = load i64, ptr %66, align 8
  %92 = or i64 %91, 1
  store i64 %92, ptr %66, align 8
  br label %121
93:
  %94 = and i64 %143, 3
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %96, label %121
96:
  %97 = add nsw i64 %70, 8
  %98 = inttoptr i64 %70 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = lshr i32 %99, 1
  %101 = icmp eq i32 %100, 0
  br i1 %101, label %120, label %102
102:
  %103 = zext nneg i32 %100 to i64
  br label %104
104:
  %105 = phi i64 [ %118, %104 ], [ 0, %102 ]
  %106 = phi i64 [ %117, %104 ], [ %103, %102 ]
  %107 = add nsw i64 %106, %105
  %108 = ashr i64 %107, 1
  %109 = shl i64 %108, 2
  %110 = add i64 %97, %109
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = zext i32 %112 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %113, i64 %143)
  %114 = load i64, ptr %6, align 8
  %115 = icmp slt i64 %114, 0
  %116 = add nsw i64 %108, 1
  %117 = select i1 %115, i64 %106, i64 %108
  %118 = select i1 %115, i64 %116, i64 %105
  %119 = icmp slt i64 %118, %117
  br i1 %119, label %104, label %120
120:
  br label %121
121:
  %122 = xor i1 %67, %145
  br i1 %122, label %123, label %127
123:
  %124 = load i64, ptr %47, align 8
  %125 = inttoptr i64 %124 to ptr
  store i32 %142, ptr %125, align 4
  %126 = add nsw i64 %124, 4
  store i64 %126, ptr %47, align 8
  br label %127
127:
  %128 = icmp eq i64 %136, %62
  br i1 %128, label %129, label %134
129:
  %130 = phi ptr [ %60, %58 ], [ %66, %127 ]
  store i64 0, ptr %8, align 8
  call fastcc void @6(ptr %8, i64 %1, i64 %48, i64 0)
  %131 = load i64, ptr %8, align 8
  %132 = load i64, ptr %130, align 8
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %146, label %34
134:
  %135 = phi i64 [ 0, %61 ], [ %136, %127 ]
  %136 = add nuw nsw i64 %135, 1
  %137 = shl i64 %135, 2
  %138 = load i64, ptr %50, align 8
  %139 = add i64 %63, %137
  %140 = add i64 %139, %138
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  store i64 0, ptr %7, align 8
  call fastcc void @2(ptr %7, i64 %1, i64 %3, i64 %143)
  %144 = load i64, ptr %7, align 8
  %145 = icmp sgt i64 %144, -1
  br i1 %145, label %121, label %68
146:
  store i64 %10, ptr %25, align 8
  %147 = shl i64 %131, 32
  %148 = or disjoint i64 %147, %4
  store i64 %148, ptr %23, align 8
  br label %34
}
define i64 @intersection(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @14(ptr %4, i64 %0, i64 %1, i64 %2, i64 34)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @difference(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @14(ptr %4, i64 %0, i64 %1, i64 %2, i64 38)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @is_subset(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = or i64 %2, %1
  %7 = and i64 %6, 7
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %14, label %9
9:
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %11, align 8
  br label %95
14:
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = shl nsw i64 %1, 1
  %18 = load i64, ptr %16, align 8
  %19 = add nsw i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = zext nneg i32 %22 to i64
  %24 = add i64 %17, 8
  br label %25
25:
  %26 = phi i64 [ 0, %14 ], [ %85, %84 ]
  %27 = icmp eq i64 %26, %23
  br i1 %27, label %95, label %84
28:
  %29 = load i64, ptr %16, align 8
  %30 = shl nsw i64 %2, 1
  %31 = add nsw i64 %29, %30
  %32 = add i64 %31, 4
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = zext i32 %34 to i64
  %36 = and i64 %92, 1
  %37 = icmp ne i64 %36, 0
  %38 = and i64 %92, 255
  %39 = icmp eq i64 %38, 10
  %40 = or i1 %37, %39
  %41 = and i64 %92, 2
  %42 = icmp eq i64 %41, 0
  %43 = select i1 %42, i64 4, i64 255
  %44 = and i64 %43, %92
  %45 = select i1 %40, i64 1, i64 %44
  %46 = icmp eq i64 %45, %35
  %47 = icmp eq i32 %34, 14
  %48 = or i1 %47, %46
  %49 = icmp eq i64 %45, 14
  %50 = or i1 %49, %48
  br i1 %50, label %56, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = or i64 %54, 1
  store i64 %55, ptr %53, align 8
  br label %95
56:
  %57 = and i64 %92, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %95
59:
  %60 = add nsw i64 %31, 8
  %61 = inttoptr i64 %31 to ptr
  %62 = load i32, ptr %61, align 4
  %63 = lshr i32 %62, 1
  %64 = icmp eq i32 %63, 0
  br i1 %64, label %83, label %65
65:
  %66 = zext nneg i32 %63 to i64
  br label %67
67:
  %68 = phi i64 [ %81, %67 ], [ 0, %65 ]
  %69 = phi i64 [ %80, %67 ], [ %66, %65 ]
  %70 = add nsw i64 %69, %68
  %71 = ashr i64 %70, 1
  %72 = shl i64 %71, 2
  %73 = add i64 %60, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %76, i64 %92)
  %77 = load i64, ptr %4, align 8
  %78 = icmp slt i64 %77, 0
  %79 = add nsw i64 %71, 1
  %80 = select i1 %78, i64 %69, i64 %71
  %81 = select i1 %78, i64 %79, i64 %68
  %82 = icmp slt i64 %81, %80
  br i1 %82, label %67, label %83
83:
  br label %95
84:
  %85 = add nuw nsw i64 %26, 1
  %86 = shl i64 %26, 2
  %87 = load i64, ptr %16, align 8
  %88 = add i64 %24, %86
  %89 = add i64 %88, %87
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = zext i32 %91 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %2, i64 %92)
  %93 = load i64, ptr %5, align 8
  %94 = icmp slt i64 %93, 0
  br i1 %94, label %28, label %25
95:
  %96 = phi i64 [ 0, %56 ], [ 0, %9 ], [ 0, %51 ], [ 0, %83 ], [ 1, %25 ]
  ret i64 %96
}
define i64 @select(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = and i64 %1, 7
  %9 = icmp ne i64 %8, 0
  %10 = icmp eq i64 %1, 0
  %11 = or i1 %10, %9
  br i1 %11, label %12, label %17
12:
  %13 = icmp ne i64 %8, 1
  %14 = icmp eq i64 %4, 0
  %15 = select i1 %13, i1 true, i1 %14
  %16 = select i1 %15, i64 0, i64 %1
  br label %194
17:
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = shl nsw i64 %1, 1
  %21 = load i64, ptr %19, align 8
  %22 = add nsw i64 %21, %20
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = icmp ult i32 %24, 2
  br i1 %25, label %194, label %26
26:
  %27 = shl i64 %3, 32
  %28 = or i64 %27, %1
  %29 = add nsw i64 %0, 35652096
  %30 = xor i64 %28, -7046029254386353131
  %31 = zext i64 %30 to i128
  %32 = xor i64 %2, -2960836687051489901
  %33 = zext i64 %32 to i128
  %34 = mul nuw i128 %31, %33
  %35 = lshr i128 %34, 64
  %36 = xor i128 %35, %34
  %37 = trunc i128 %36 to i64
  %38 = and i64 %37, 262128
  %39 = add nsw i64 %29, %38
  %40 = add i64 %39, 8
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = inttoptr i64 %39 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = and i64 %42, 4294967295
  %46 = icmp ne i64 %44, %28
  %47 = icmp ne i64 %45, %2
  %48 = or i1 %46, %47
  %49 = lshr i64 %42, 32
  %50 = icmp eq i64 %49, 0
  %51 = or i1 %50, %48
  br i1 %51, label %52, label %194
52:
  %53 = add i64 %0, 48
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = and i64 %3, 1
  %57 = icmp ne i64 %56, 0
  %58 = and i64 %3, 255
  %59 = icmp eq i64 %58, 10
  %60 = or i1 %57, %59
  %61 = and i64 %3, 2
  %62 = icmp eq i64 %61, 0
  %63 = select i1 %62, i64 4, i64 255
  %64 = and i64 %63, %3
  %65 = select i1 %60, i64 1, i64 %64
  %66 = add nsw i64 %22, 8
  %67 = lshr i32 %24, 1
  %68 = zext nneg i32 %67 to i64
  %69 = trunc i64 %2 to i32
  %70 = insertelement <8 x i32> poison, i32 %69, i64 0
  %71 = shufflevector <8 x i32> %70, <8 x i32> poison, <8 x i32> zeroinitializer
  %72 = icmp eq i64 %3, 0
  %73 = icmp eq i64 %65, 14
  %74 = and i64 %3, 3
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %0, 40
  %77 = inttoptr i64 %76 to ptr
  br label %176
78:
  %79 = add i64 %188, 4
  %80 = inttoptr i64 %79 to ptr
  %81 = load i32, ptr %80, align 4
  %82 = zext i32 %81 to i64
  %83 = icmp eq i64 %179, %82
  br i1 %83, label %112, label %84
84:
  %85 = load i64, ptr %19, align 8
  %86 = shl nuw nsw i64 %82, 1
  %87 = add nsw i64 %85, %86
  %88 = add nsw i64 %87, 8
  %89 = inttoptr i64 %87 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = lshr i32 %90, 1
  %92 = zext nneg i32 %91 to i64
  br label %93
93:
  %94 = phi i64 [ 0, %84 ], [ %107, %106 ]
  %95 = shl nsw i64 %94, 2
  %96 = add nsw i64 %88, %95
  %97 = inttoptr i64 %96 to ptr
  %98 = load <8 x i32>, ptr %97, align 4
  %99 = icmp eq <8 x i32> %98, %71
  %100 = bitcast <8 x i1> %99 to i8
  %101 = icmp eq i8 %100, 0
  br i1 %101, label %106, label %102
102:
  %103 = tail call i8 @llvm.cttz.i8(i8 %100, i1 true)
  %104 = zext nneg i8 %103 to i64
  %105 = or disjoint i64 %94, %104
  br label %109
106:
  %107 = add nuw nsw i64 %94, 8
  %108 = icmp samesign ult i64 %107, %92
  br i1 %108, label %93, label %109
109:
  %110 = phi i64 [ %105, %102 ], [ %107, %106 ]
  %111 = icmp slt i64 %110, %92
  br i1 %111, label %112, label %145
112:
  %113 = phi i64 [ %179, %78 ], [ %82, %109 ]
  %114 = phi i64 [ %178, %78 ], [ %110, %109 ]
  %115 = icmp sgt i64 %114, -1
  br i1 %115, label %116, label %145
116:
  %117 = add nsw i64 %188, 8
  %118 = shl i64 %114, 2
  %119 = add i64 %117, %118
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = zext i32 %121 to i64
  %123 = icmp eq i32 %121, 0
  %124 = select i1 %123, i1 true, i1 %72
  br i1 %124, label %145, label %125
125:
  %126 = and i64 %122, 1
  %127 = icmp ne i64 %126, 0
  %128 = and i64 %122, 255
  %129 = icmp eq i64 %128, 10
  %130 = or i1 %127, %129
  %131 = and i64 %122, 2
  %132 = icmp eq i64 %131, 0
  %133 = select i1 %132, i64 4, i64 255
  %134 = and i64 %133, %122
  %135 = select i1 %130, i64 1, i64 %134
  %136 = icmp eq i64 %135, %65
  %137 = icmp eq i64 %135, 14
  %138 = or i1 %136, %137
  %139 = or i1 %73, %138
  br i1 %139, label %140, label %145
140:
  br i1 %75, label %141, label %154
141:
  %142 = load i64, ptr %77, align 8
  store i64 0, ptr %77, align 8
  call fastcc void @4(ptr %6, i64 %0, i64 %122, i64 %3)
  %143 = load i64, ptr %77, align 8
  %144 = icmp eq i64 %143, 0
  store i64 %142, ptr %77, align 8
  br i1 %144, label %154, label %147
145:
  %146 = load i64, ptr %77, align 8
  br label %147
147:
  %148 = phi i64 [ %146, %145 ], [ %142, %141 ]
  %149 = or disjoint i64 %1, 1
  %150 = icmp eq i64 %148, 0
  br i1 %150, label %151, label %194
151:
  store i64 %28, ptr %43, align 8
  %152 = shl i64 %149, 32
  %153 = or i64 %152, %2
  store i64 %153, ptr %41, align 8
  br label %194
154:
  %155 = shl i64 %177, 2
  %156 = add i64 %155, %55
  %157 = inttoptr i64 %156 to ptr
  store i32 %185, ptr %157, align 4
  %158 = icmp eq i64 %3, %122
  %159 = zext i1 %158 to i64
  %160 = add nuw nsw i64 %177, %159
  %161 = icmp eq i64 %181, %68
  br i1 %161, label %162, label %176
162:
  %163 = icmp eq i64 %160, %68
  br i1 %163, label %164, label %170
164:
  %165 = load i64, ptr %77, align 8
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %167, label %194
167:
  store i64 %28, ptr %43, align 8
  %168 = shl i64 %1, 32
  %169 = or i64 %2, %168
  store i64 %169, ptr %41, align 8
  br label %194
170:
  %171 = shl nsw i64 %160, 2
  %172 = add nsw i64 %171, %55
  store i64 %172, ptr %54, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %55, i64 0)
  %173 = load i64, ptr %7, align 8
  %174 = load i64, ptr %77, align 8
  %175 = icmp eq i64 %174, 0
  br i1 %175, label %191, label %194
176:
  %177 = phi i64 [ 0, %52 ], [ %160, %154 ]
  %178 = phi i64 [ -1, %52 ], [ %114, %154 ]
  %179 = phi i64 [ 0, %52 ], [ %113, %154 ]
  %180 = phi i64 [ 0, %52 ], [ %181, %154 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 2
  %183 = add i64 %66, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = zext i32 %185 to i64
  %187 = shl nuw nsw i64 %186, 1
  %188 = add nsw i64 %187, %21
  %189 = and i64 %186, 7
  %190 = icmp eq i64 %189, 4
  br i1 %190, label %78, label %145
191:
  store i64 %28, ptr %43, align 8
  %192 = shl i64 %173, 32
  %193 = or i64 %192, %2
  store i64 %193, ptr %41, align 8
  br label %194
194:
  %195 = phi i64 [ %1, %167 ], [ %149, %151 ], [ %49, %26 ], [ %1, %17 ], [ %16, %12 ], [ %149, %147 ], [ %1, %164 ], [ %173, %170 ], [ %173, %191 ]
  ret i64 %195
}
define i64 @flatten(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %77
11:
  %12 = add i64 %0, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = shl nsw i64 %1, 1
  %18 = load i64, ptr %16, align 8
  %19 = add nsw i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = icmp eq i32 %22, 0
  br i1 %23, label %43, label %24
24:
  %25 = zext nneg i32 %22 to i64
  %26 = or disjoint i64 %17, 8
  br label %45
27:
  store i64 %14, ptr %13, align 8
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = or i64 %30, 1
  store i64 %31, ptr %29, align 8
  br label %77
32:
  %33 = shl nuw nsw i64 %55, 1
  %34 = add nsw i64 %33, %50
  %35 = add nsw i64 %34, 8
  %36 = inttoptr i64 %34 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = lshr i32 %37, 1
  %39 = zext nneg i32 %38 to i64
  %40 = add nuw nsw i64 %39, 7
  %41 = lshr i64 %40, 3
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %61, label %65
43:
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %0, i64 %14, i64 0)
  %44 = load i64, ptr %3, align 8
  br label %77
45:
  %46 = phi i64 [ %14, %24 ], [ %63, %61 ]
  %47 = phi i64 [ 0, %24 ], [ %48, %61 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = shl i64 %47, 2
  %50 = load i64, ptr %16, align 8
  %51 = add i64 %26, %49
  %52 = add i64 %51, %50
  %53 = inttoptr i64 %52 to ptr
  %54 = load i32, ptr %53, align 4
  %55 = zext i32 %54 to i64
  %56 = and i64 %55, 7
  %57 = icmp ne i64 %56, 0
  %58 = sub nsw i64 %46, %14
  %59 = icmp sgt i64 %58, 67108864
  %60 = select i1 %57, i1 true, i1 %59
  br i1 %60, label %27, label %32
61:
  %62 = shl nuw nsw i64 %39, 2
  %63 = add nsw i64 %62, %46
  store i64 %63, ptr %13, align 8
  %64 = icmp eq i64 %48, %25
  br i1 %64, label %43, label %45
65:
  %66 = phi i64 [ %68, %65 ], [ %41, %32 ]
  %67 = phi i64 [ %69, %65 ], [ 0, %32 ]
  %68 = add nsw i64 %66, -1
  %69 = add nuw nsw i64 %67, 8
  %70 = shl nsw i64 %67, 2
  %71 = add nsw i64 %35, %70
  %72 = add nsw i64 %70, %46
  %73 = inttoptr i64 %71 to ptr
  %74 = load <8 x i32>, ptr %73, align 4
  %75 = inttoptr i64 %72 to ptr
  store <8 x i32> %74, ptr %75, align 4
  %76 = icmp samesign ugt i64 %66, 1
  br i1 %76, label %65, label %61
77:
  %78 = phi i64 [ %44, %43 ], [ 0, %27 ], [ 0, %6 ]
  ret i64 %78
}
define internal fastcc void @15(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %2, 1
  %10 = add nsw i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = lshr i32 %12, 1
  %14 = zext nneg i32 %13 to i64
  %15 = sub nsw i64 %14, %3
  %16 = shl nsw i64 -1, %15
  %17 = xor i64 %16, -1
  %18 = shl nuw i64 1, %14
  %19 = icmp sgt i64 %18, %17
  br i1 %19, label %20, label %39
20:
  %21 = add i64 %1, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = icmp eq i32 %13, 0
  %24 = add i64 %9, 8
  %25 = load i64, ptr %22, align 8
  br label %26
26:
  %27 = phi i64 [ %37, %63 ], [ %25, %20 ]
  %28 = phi i64 [ %64, %63 ], [ %17, %20 ]
  br i1 %23, label %32, label %45
29:
  %30 = phi i64 [ %62, %54 ], [ %46, %45 ]
  %31 = icmp eq i64 %48, %14
  br i1 %31, label %32, label %45
32:
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %27, i64 0)
  %33 = load i64, ptr %5, align 8
  %34 = load i64, ptr %22, align 8
  %35 = trunc i64 %33 to i32
  %36 = inttoptr i64 %34 to ptr
  store i32 %35, ptr %36, align 4
  %37 = add nsw i64 %34, 4
  store i64 %37, ptr %22, align 8
  %38 = icmp eq i64 %28, 0
  br i1 %38, label %39, label %40
39:
  store ptr null, ptr %0, align 8
  ret void
40:
  %41 = sub nsw i64 0, %28
  %42 = and i64 %28, %41
  %43 = add nuw nsw i64 %42, %28
  %44 = icmp eq i64 %42, 0
  br i1 %44, label %63, label %66
45:
  %46 = phi i64 [ %30, %29 ], [ %27, %26 ]
  %47 = phi i64 [ %48, %29 ], [ 0, %26 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = xor i64 %47, -1
  %50 = add nsw i64 %49, %14
  %51 = shl nuw i64 1, %50
  %52 = and i64 %51, %28
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %54, label %29
54:
  %55 = load i64, ptr %7, align 8
  %56 = shl i64 %47, 2
  %57 = add i64 %24, %56
  %58 = add i64 %57, %55
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = inttoptr i64 %46 to ptr
  store i32 %60, ptr %61, align 4
  %62 = add nsw i64 %46, 4
  store i64 %62, ptr %22, align 8
  br label %29
63:
  %64 = phi i64 [ %71, %66 ], [ %43, %40 ]
  %65 = icmp slt i64 %64, %18
  br i1 %65, label %26, label %39
66:
  %67 = xor i64 %43, %28
  %68 = lshr i64 %67, 2
  %69 = tail call i64 @llvm.cttz.i64(i64 %28, i1 true)
  %70 = lshr i64 %68, %69
  %71 = or i64 %70, %43
  br label %63
}
define i64 @powerset(i64 %0, i64 %1) nounwind {
  %3 = alloca ptr, align 8
  %4 = alloca i64, align 8
  %5 = add nsw i64 %0, 35652096
  %6 = xor i64 %1, -7046029254386353131
  %7 = zext i64 %6 to i128
  %8 = mul nuw i128 %7, 15485907386658061737
  %9 = lshr i128 %8, 64
  %10 = xor i128 %9, %8
  %11 = trunc i128 %10 to i64
  %12 = and i64 %11, 262128
  %13 = add nsw i64 %5, %12
  %14 = add i64 %13, 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = inttoptr i64 %13 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = and i64 %16, 4294967295
  %20 = icmp ne i64 %18, %1
  %21 = icmp ne i64 %19, 58
  %22 = or i1 %20, %21
  %23 = lshr i64 %16, 32
  %24 = icmp eq i64 %23, 0
  %25 = or i1 %24, %22
  br i1 %25, label %26, label %68
26:
  %27 = and i64 %1, 7
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %34, label %29
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %68
34:
  %35 = add i64 %0, 32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = shl nsw i64 %1, 1
  %39 = add nsw i64 %37, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = icmp ugt i32 %41, 49
  br i1 %42, label %43, label %48
43:
  %44 = add i64 %0, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %68
48:
  %49 = lshr i32 %41, 1
  %50 = add i64 %0, 48
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add nuw nsw i32 %49, 1
  %54 = zext nneg i32 %53 to i64
  br label %61
55:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %52, i64 0)
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %0, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %65, label %68
61:
  %62 = phi i64 [ 0, %48 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  call fastcc void @15(ptr %3, i64 %0, i64 %1, i64 %62)
  %64 = icmp eq i64 %63, %54
  br i1 %64, label %55, label %61
65:
  store i64 %1, ptr %17, align 8
  %66 = shl i64 %56, 32
  %67 = or disjoint i64 %66, 58
  store i64 %67, ptr %15, align 8
  br label %68
68:
  %69 = phi i64 [ %23, %2 ], [ 0, %43 ], [ 0, %29 ], [ %56, %55 ], [ %56, %65 ]
  ret i64 %69
}
define i64 @subsets_of_size(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca i64, align 8
  %6 = and i64 %1, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 7
  %9 = icmp eq i64 %8, 0
  %10 = select i1 %7, i1 %9, i1 false
  br i1 %10, label %11, label %20
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = shl nsw i64 %2, 1
  %15 = load i64, ptr %13, align 8
  %16 = add nsw i64 %15, %14
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = icmp ugt i32 %18, 123
  br i1 %19, label %20, label %25
20:
  %21 = add i64 %0, 40
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = or i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %62
25:
  %26 = lshr i32 %18, 1
  %27 = zext nneg i32 %26 to i64
  %28 = add i64 %0, 48
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = shl i64 %1, 32
  %32 = ashr i64 %31, 33
  %33 = icmp slt i64 %32, 0
  %34 = icmp sgt i64 %32, %27
  %35 = select i1 %33, i1 true, i1 %34
  br i1 %35, label %46, label %48
36:
  %37 = phi i64 [ 0, %48 ], [ %53, %51 ]
  %38 = phi i64 [ %50, %48 ], [ %52, %51 ]
  %39 = phi i64 [ 1, %48 ], [ %59, %51 ]
  %40 = icmp sgt i64 %38, 0
  br i1 %40, label %51, label %61
41:
  %42 = add i64 %0, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %43, align 8
  br label %62
46:
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %30, i64 0)
  %47 = load i64, ptr %5, align 8
  br label %62
48:
  %49 = sub nsw i64 %27, %32
  %50 = tail call i64 @llvm.smin.i64(i64 %49, i64 %32)
  br label %36
51:
  %52 = add nsw i64 %38, -1
  %53 = add nuw nsw i64 %37, 1
  %54 = sub nsw i64 %27, %37
  %55 = mul nsw i64 %39, %54
  %56 = sdiv i64 %55, %53
  %57 = srem i64 %55, %53
  %58 = ashr i64 %57, 63
  %59 = add i64 %58, %56
  %60 = icmp sgt i64 %59, 16777216
  br i1 %60, label %41, label %36
61:
  call fastcc void @15(ptr %4, i64 %0, i64 %2, i64 %32)
  br label %46
62:
  %63 = phi i64 [ %47, %46 ], [ 0, %41 ], [ 0, %20 ]
  ret i64 %63
}
define internal fastcc void @16(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = sub nsw i64 %9, %2
  %11 = ashr i64 %10, 2
  %12 = icmp slt i64 %11, 1
  br i1 %12, label %29, label %13
13:
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  br label %63
16:
  %17 = add i64 %1, 40
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = or i64 %19, 1
  store i64 %20, ptr %18, align 8
  br label %21
21:
  %22 = phi i64 [ %64, %16 ], [ %83, %73 ]
  %23 = icmp sgt i64 %22, 16777216
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  br i1 %23, label %36, label %26
26:
  %27 = load i64, ptr %25, align 8
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %40, label %36
29:
  %30 = add i64 %1, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %36
34:
  %35 = load i64, ptr %8, align 8
  br label %43
36:
  %37 = phi ptr [ %31, %29 ], [ %25, %26 ], [ %25, %21 ]
  store i64 %2, ptr %8, align 8
  %38 = load i64, ptr %37, align 8
  %39 = or i64 %38, 1
  store i64 %39, ptr %37, align 8
  br label %61
40:
  %41 = load i64, ptr %8, align 8
  %42 = icmp slt i64 %22, 1
  br i1 %42, label %58, label %43
43:
  %44 = phi i64 [ %35, %34 ], [ %41, %40 ]
  %45 = phi i64 [ 1, %34 ], [ %22, %40 ]
  %46 = tail call i64 @llvm.smax.i64(i64 %11, i64 0)
  %47 = add i64 %1, 32
  %48 = inttoptr i64 %47 to ptr
  %49 = and i64 %10, -4
  br label %85
50:
  %51 = add nsw i64 %86, %49
  store i64 %51, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %86, i64 %3)
  %52 = load i64, ptr %5, align 8
  %53 = load i64, ptr %8, align 8
  %54 = trunc i64 %52 to i32
  %55 = inttoptr i64 %53 to ptr
  store i32 %54, ptr %55, align 4
  %56 = add nsw i64 %53, 4
  store i64 %56, ptr %8, align 8
  %57 = icmp eq i64 %88, %45
  br i1 %57, label %58, label %85
58:
  %59 = phi i64 [ %41, %40 ], [ %44, %50 ]
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %59, i64 0)
  %60 = load i64, ptr %6, align 8
  store i64 %2, ptr %8, align 8
  br label %61
61:
  %62 = phi i64 [ %60, %58 ], [ 0, %36 ]
  store i64 %62, ptr %0, align 8
  ret void
63:
  %64 = phi i64 [ 1, %13 ], [ %83, %73 ]
  %65 = phi i64 [ 0, %13 ], [ %74, %73 ]
  %66 = shl i64 %65, 2
  %67 = add i64 %66, %2
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  %71 = and i64 %70, 7
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %73, label %16
73:
  %74 = add nuw nsw i64 %65, 1
  %75 = load i64, ptr %15, align 8
  %76 = shl nuw nsw i64 %70, 1
  %77 = add nsw i64 %75, %76
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = lshr i32 %79, 1
  %81 = zext nneg i32 %80 to i64
  %82 = mul nuw nsw i64 %64, %81
  %83 = tail call i64 @llvm.smin.i64(i64 %82, i64 16777217)
  %84 = icmp eq i64 %74, %11
  br i1 %84, label %21, label %63
85:
  %86 = phi i64 [ %44, %43 ], [ %56, %50 ]
  %87 = phi i64 [ 0, %43 ], [ %88, %50 ]
  %88 = add nuw nsw i64 %87, 1
  br i1 %12, label %50, label %89
89:
  %90 = phi i64 [ %93, %125 ], [ %11, %85 ]
  %91 = phi i64 [ %126, %125 ], [ %87, %85 ]
  %92 = phi i64 [ %94, %125 ], [ %46, %85 ]
  %93 = add nsw i64 %90, -1
  %94 = add nsw i64 %92, -1
  %95 = shl i64 %93, 2
  %96 = add i64 %95, %2
  %97 = inttoptr i64 %96 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = zext i32 %98 to i64
  %100 = shl nuw nsw i64 %99, 1
  %101 = load i64, ptr %48, align 8
  %102 = add nsw i64 %100, %101
  %103 = add nsw i64 %102, 8
  %104 = inttoptr i64 %102 to ptr
  %105 = load i32, ptr %104, align 4
  %106 = lshr i32 %105, 1
  %107 = icmp eq i32 %106, 0
  br i1 %107, label %120, label %108
108:
  %109 = trunc i64 %91 to i32
  %110 = urem i32 %109, %106
  %111 = zext nneg i32 %110 to i64
  %112 = shl nuw nsw i64 %111, 2
  %113 = add i64 %112, %103
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = add i64 %95, %86
  %117 = inttoptr i64 %116 to ptr
  store i32 %115, ptr %117, align 4
  %118 = udiv i32 %109, %106
  %119 = zext i32 %118 to i64
  br label %125
120:
  %121 = inttoptr i64 %103 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = add i64 %95, %86
  %124 = inttoptr i64 %123 to ptr
  store i32 %122, ptr %124, align 4
  br label %125
125:
  %126 = phi i64 [ %119, %108 ], [ 0, %120 ]
  %127 = icmp sgt i64 %92, 1
  br i1 %127, label %89, label %50
}
define i64 @product(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @16(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @function_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = shl i64 %2, 32
  %6 = or i64 %5, %1
  %7 = add nsw i64 %0, 35652096
  %8 = xor i64 %6, -7046029254386353131
  %9 = zext i64 %8 to i128
  %10 = mul nuw i128 %9, 15485907386658061741
  %11 = lshr i128 %10, 64
  %12 = xor i128 %11, %10
  %13 = trunc i128 %12 to i64
  %14 = and i64 %13, 262128
  %15 = add nsw i64 %7, %14
  %16 = add i64 %15, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %15 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = and i64 %18, 4294967295
  %22 = icmp ne i64 %20, %6
  %23 = icmp ne i64 %21, 62
  %24 = or i1 %22, %23
  %25 = lshr i64 %18, 32
  %26 = icmp eq i64 %25, 0
  %27 = or i1 %26, %24
  br i1 %27, label %28, label %69
28:
  %29 = or i64 %2, %1
  %30 = and i64 %29, 7
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %37, label %32
32:
  %33 = add i64 %0, 40
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = or i64 %35, 1
  store i64 %36, ptr %34, align 8
  br label %69
37:
  %38 = add i64 %0, 48
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %0, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl nsw i64 %1, 1
  %45 = add nsw i64 %43, %44
  %46 = inttoptr i64 %45 to ptr
  %47 = load i32, ptr %46, align 4
  %48 = lshr i32 %47, 1
  %49 = icmp eq i32 %48, 0
  br i1 %49, label %53, label %50
50:
  %51 = zext nneg i32 %48 to i64
  %52 = trunc i64 %2 to i32
  br label %59
53:
  store i64 0, ptr %4, align 8
  call fastcc void @16(ptr %4, i64 %0, i64 %40, i64 %1)
  %54 = load i64, ptr %4, align 8
  %55 = add i64 %0, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %66, label %69
59:
  %60 = phi i64 [ %40, %50 ], [ %64, %59 ]
  %61 = phi i64 [ %51, %50 ], [ %62, %59 ]
  %62 = add nsw i64 %61, -1
  %63 = inttoptr i64 %60 to ptr
  store i32 %52, ptr %63, align 4
  %64 = add nsw i64 %60, 4
  store i64 %64, ptr %39, align 8
  %65 = icmp samesign ugt i64 %61, 1
  br i1 %65, label %59, label %53
66:
  store i64 %6, ptr %19, align 8
  %67 = shl i64 %54, 32
  %68 = or disjoint i64 %67, 62
  store i64 %68, ptr %17, align 8
  br label %69
69:
  %70 = phi i64 [ %25, %3 ], [ 0, %32 ], [ %54, %53 ], [ %54, %66 ]
  ret i64 %70
}
define i64 @make_function(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %12, label %9
9:
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  store i64 %1, ptr %11, align 8
  br label %14
12:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %1, i64 %2)
  %13 = load i64, ptr %4, align 8
  br label %14
14:
  %15 = phi i64 [ 0, %9 ], [ %13, %12 ]
  ret i64 %15
}
define internal fastcc void @17(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %1, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = sub nsw i64 %8, %2
  %10 = lshr i64 %9, 1
  %11 = and i64 %10, 4294967294
  %12 = or disjoint i64 %11, 1
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %1, i64 3, i64 %12)
  %13 = add i64 %1, 40
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %18, label %17
17:
  store i64 %2, ptr %7, align 8
  br label %21
18:
  %19 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %1, i64 %2, i64 %19)
  %20 = load i64, ptr %4, align 8
  br label %21
21:
  %22 = phi i64 [ 0, %17 ], [ %20, %18 ]
  store i64 %22, ptr %0, align 8
  ret void
}
define i64 @make_sequence(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = add i64 %0, 48
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = sub nsw i64 %7, %1
  %9 = lshr i64 %8, 1
  %10 = and i64 %9, 4294967294
  %11 = or disjoint i64 %10, 1
  store i64 0, ptr %4, align 8
  call fastcc void @11(ptr %4, i64 %0, i64 3, i64 %11)
  %12 = add i64 %0, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %17, label %16
16:
  store i64 %1, ptr %6, align 8
  br label %20
17:
  %18 = load i64, ptr %4, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @6(ptr %3, i64 %0, i64 %1, i64 %18)
  %19 = load i64, ptr %3, align 8
  br label %20
20:
  %21 = phi i64 [ 0, %16 ], [ %19, %17 ]
  ret i64 %21
}
define i64 @pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061777
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 66
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %54
29:
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = trunc i64 %1 to i32
  %34 = inttoptr i64 %32 to ptr
  store i32 %33, ptr %34, align 4
  %35 = add nsw i64 %32, 4
  %36 = trunc i64 %2 to i32
  %37 = inttoptr i64 %35 to ptr
  store i32 %36, ptr %37, align 4
  %38 = add nsw i64 %32, 8
  store i64 %38, ptr %31, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %0, i64 3, i64 5)
  %39 = add i64 %0, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %44, label %43
43:
  store i64 %32, ptr %31, align 8
  br label %47
44:
  %45 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %32, i64 %45)
  %46 = load i64, ptr %4, align 8
  br label %47
47:
  %48 = phi i64 [ 0, %43 ], [ %46, %44 ]
  %49 = load i64, ptr %40, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %54
51:
  store i64 %7, ptr %20, align 8
  %52 = shl i64 %48, 32
  %53 = or disjoint i64 %52, 66
  store i64 %53, ptr %18, align 8
  br label %54
54:
  %55 = phi i64 [ %26, %3 ], [ %48, %47 ], [ %48, %51 ]
  ret i64 %55
}
define i64 @replace(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = add nsw i64 %8, %9
  %11 = add nsw i64 %10, 8
  %12 = shl i64 %2, 2
  %13 = add i64 %11, %12
  %14 = inttoptr i64 %13 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = zext i32 %15 to i64
  %17 = icmp eq i64 %3, %16
  br i1 %17, label %93, label %18
18:
  %19 = shl i64 %3, 32
  %20 = or i64 %19, %1
  %21 = add nsw i64 %0, 35914240
  %22 = xor i64 %20, -7046029254386353131
  %23 = zext i64 %22 to i128
  %24 = xor i64 %12, -2960836687051489901
  %25 = zext i64 %24 to i128
  %26 = mul nuw i128 %23, %25
  %27 = lshr i128 %26, 64
  %28 = xor i128 %27, %26
  %29 = trunc i128 %28 to i64
  %30 = and i64 %29, 32752
  %31 = add nsw i64 %21, %30
  %32 = add i64 %31, 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = inttoptr i64 %31 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = and i64 %34, 4294967295
  %38 = icmp ne i64 %36, %20
  %39 = icmp ne i64 %37, %12
  %40 = or i1 %38, %39
  %41 = lshr i64 %34, 32
  %42 = icmp eq i64 %41, 0
  %43 = or i1 %42, %40
  br i1 %43, label %44, label %93
44:
  %45 = add i64 %0, 48
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = inttoptr i64 %10 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = lshr i32 %49, 1
  %51 = zext nneg i32 %50 to i64
  %52 = add nuw nsw i64 %51, 7
  %53 = lshr i64 %52, 3
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %65
55:
  %56 = shl nuw nsw i64 %51, 2
  %57 = add nsw i64 %56, %47
  store i64 %57, ptr %46, align 8
  %58 = trunc i64 %3 to i32
  %59 = add i64 %47, %12
  %60 = inttoptr i64 %59 to ptr
  store i32 %58, ptr %60, align 4
  %61 = add i64 %0, 40
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %78, label %77
65:
  %66 = phi i64 [ %68, %65 ], [ %53, %44 ]
  %67 = phi i64 [ %69, %65 ], [ 0, %44 ]
  %68 = add nsw i64 %66, -1
  %69 = add nuw nsw i64 %67, 8
  %70 = shl nsw i64 %67, 2
  %71 = add nsw i64 %70, %11
  %72 = add nsw i64 %70, %47
  %73 = inttoptr i64 %71 to ptr
  %74 = load <8 x i32>, ptr %73, align 4
  %75 = inttoptr i64 %72 to ptr
  store <8 x i32> %74, ptr %75, align 4
  %76 = icmp samesign ugt i64 %66, 1
  br i1 %76, label %65, label %55
77:
  store i64 %47, ptr %46, align 8
  br label %86
78:
  %79 = add i64 %9, 4
  %80 = load i64, ptr %7, align 8
  %81 = add i64 %79, %80
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = zext i32 %83 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %47, i64 %84)
  %85 = load i64, ptr %5, align 8
  br label %86
86:
  %87 = phi i64 [ 0, %77 ], [ %85, %78 ]
  %88 = load i64, ptr %62, align 8
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %90, label %93
90:
  store i64 %20, ptr %35, align 8
  %91 = shl i64 %87, 32
  %92 = or i64 %91, %12
  store i64 %92, ptr %33, align 8
  br label %93
93:
  %94 = phi i64 [ %41, %18 ], [ %1, %4 ], [ %87, %86 ], [ %87, %90 ]
  ret i64 %94
}
define noundef i64 @push_values(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %42
10:
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %1, 1
  %15 = add nsw i64 %13, %14
  %16 = add nsw i64 %15, 8
  %17 = inttoptr i64 %15 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = add i64 %0, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add nuw nsw i64 %20, 7
  %25 = lshr i64 %24, 3
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %30
27:
  %28 = shl nuw nsw i64 %20, 2
  %29 = add nsw i64 %28, %23
  store i64 %29, ptr %22, align 8
  br label %42
30:
  %31 = phi i64 [ %33, %30 ], [ %25, %10 ]
  %32 = phi i64 [ %34, %30 ], [ 0, %10 ]
  %33 = add nsw i64 %31, -1
  %34 = add nuw nsw i64 %32, 8
  %35 = shl nsw i64 %32, 2
  %36 = add nsw i64 %16, %35
  %37 = add nsw i64 %35, %23
  %38 = inttoptr i64 %36 to ptr
  %39 = load <8 x i32>, ptr %38, align 4
  %40 = inttoptr i64 %37 to ptr
  store <8 x i32> %39, ptr %40, align 4
  %41 = icmp samesign ugt i64 %31, 1
  br i1 %41, label %30, label %27
42:
  ret i64 0
}
define i64 @singleton(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061729
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 50
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %55
29:
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = trunc i64 %1 to i32
  %34 = inttoptr i64 %32 to ptr
  store i32 %33, ptr %34, align 4
  %35 = add nsw i64 %32, 4
  store i64 %35, ptr %31, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %32, i64 0)
  %36 = load i64, ptr %5, align 8
  %37 = load i64, ptr %31, align 8
  %38 = trunc i64 %2 to i32
  %39 = inttoptr i64 %37 to ptr
  store i32 %38, ptr %39, align 4
  %40 = add nsw i64 %37, 4
  store i64 %40, ptr %31, align 8
  %41 = add i64 %0, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %46, label %45
45:
  store i64 %32, ptr %31, align 8
  br label %48
46:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %32, i64 %36)
  %47 = load i64, ptr %4, align 8
  br label %48
48:
  %49 = phi i64 [ 0, %45 ], [ %47, %46 ]
  %50 = load i64, ptr %42, align 8
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %52, label %55
52:
  store i64 %7, ptr %20, align 8
  %53 = shl i64 %49, 32
  %54 = or disjoint i64 %53, 50
  store i64 %54, ptr %18, align 8
  br label %55
55:
  %56 = phi i64 [ %26, %3 ], [ %49, %48 ], [ %49, %52 ]
  ret i64 %56
}
define i64 @override(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = shl i64 %2, 32
  %9 = or i64 %8, %1
  %10 = add nsw i64 %0, 35914240
  %11 = xor i64 %9, -7046029254386353131
  %12 = zext i64 %11 to i128
  %13 = mul nuw i128 %12, 15485907386658061733
  %14 = lshr i128 %13, 64
  %15 = xor i128 %14, %13
  %16 = trunc i128 %15 to i64
  %17 = and i64 %16, 32752
  %18 = add nsw i64 %10, %17
  %19 = add i64 %18, 8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = inttoptr i64 %18 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = and i64 %21, 4294967295
  %25 = icmp ne i64 %23, %9
  %26 = icmp ne i64 %24, 54
  %27 = or i1 %25, %26
  %28 = lshr i64 %21, 32
  %29 = icmp eq i64 %28, 0
  %30 = or i1 %29, %27
  br i1 %30, label %31, label %324
31:
  %32 = and i64 %1, 7
  %33 = icmp eq i64 %32, 4
  %34 = and i64 %2, 7
  %35 = icmp eq i64 %34, 4
  %36 = and i1 %33, %35
  br i1 %36, label %42, label %37
37:
  %38 = add i64 %0, 40
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = or i64 %40, 1
  store i64 %41, ptr %39, align 8
  br label %324
42:
  %43 = add i64 %0, 32
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = shl nsw i64 %1, 1
  %47 = or disjoint i64 %46, 4
  %48 = add i64 %47, %45
  %49 = inttoptr i64 %48 to ptr
  %50 = load i32, ptr %49, align 4
  %51 = zext i32 %50 to i64
  %52 = shl nsw i64 %2, 1
  %53 = or disjoint i64 %52, 4
  %54 = add i64 %45, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i32, ptr %55, align 4
  %57 = zext i32 %56 to i64
  call fastcc void @13(ptr %6, i64 %0, i64 %51, i64 %57)
  %58 = load i64, ptr %6, align 8
  %59 = add i64 %0, 40
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %63, label %324
63:
  %64 = add i64 %0, 48
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = load i64, ptr %44, align 8
  %68 = add nsw i64 %67, %46
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = and i32 %70, -2
  %72 = icmp eq i32 %71, 2
  br i1 %72, label %303, label %309
73:
  %74 = add i64 %68, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = zext i32 %76 to i64
  %78 = shl nuw nsw i64 %77, 1
  %79 = add i64 %67, 8
  %80 = add i64 %79, %78
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = zext i32 %82 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %58, i64 %83)
  %84 = load i64, ptr %5, align 8
  %85 = load i64, ptr %65, align 8
  %86 = add nuw i64 %84, 7
  %87 = lshr i64 %86, 3
  %88 = icmp slt i64 %84, 1
  %89 = icmp eq i64 %87, 0
  %90 = select i1 %88, i1 true, i1 %89
  br i1 %90, label %95, label %91
91:
  %92 = load i64, ptr %44, align 8
  %93 = add i64 %52, 8
  %94 = add i64 %93, %92
  br label %120
95:
  %96 = shl nsw i64 %84, 2
  %97 = add nsw i64 %85, %96
  store i64 %97, ptr %65, align 8
  %98 = load i64, ptr %44, align 8
  %99 = add i64 %46, 8
  %100 = add i64 %99, %98
  %101 = inttoptr i64 %100 to ptr
  %102 = load i32, ptr %101, align 4
  %103 = inttoptr i64 %97 to ptr
  store i32 %102, ptr %103, align 4
  %104 = add nsw i64 %97, 4
  store i64 %104, ptr %65, align 8
  %105 = load i64, ptr %44, align 8
  %106 = add nsw i64 %105, %52
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = lshr i32 %108, 1
  %110 = zext nneg i32 %109 to i64
  %111 = sub nsw i64 %110, %84
  %112 = add nuw i64 %111, 7
  %113 = lshr i64 %112, 3
  %114 = icmp slt i64 %111, 1
  %115 = icmp eq i64 %113, 0
  %116 = select i1 %114, i1 true, i1 %115
  br i1 %116, label %294, label %117
117:
  %118 = add i64 %96, 8
  %119 = add i64 %118, %106
  br label %132
120:
  %121 = phi i64 [ %87, %91 ], [ %123, %120 ]
  %122 = phi i64 [ 0, %91 ], [ %124, %120 ]
  %123 = add nsw i64 %121, -1
  %124 = add nuw i64 %122, 8
  %125 = shl nsw i64 %122, 2
  %126 = add nsw i64 %94, %125
  %127 = add nsw i64 %125, %85
  %128 = inttoptr i64 %126 to ptr
  %129 = load <8 x i32>, ptr %128, align 4
  %130 = inttoptr i64 %127 to ptr
  store <8 x i32> %129, ptr %130, align 4
  %131 = icmp samesign ugt i64 %121, 1
  br i1 %131, label %120, label %95
132:
  %133 = phi i64 [ %113, %117 ], [ %135, %132 ]
  %134 = phi i64 [ 0, %117 ], [ %136, %132 ]
  %135 = add nsw i64 %133, -1
  %136 = add nuw i64 %134, 8
  %137 = shl nsw i64 %134, 2
  %138 = add nsw i64 %119, %137
  %139 = add nsw i64 %137, %104
  %140 = inttoptr i64 %138 to ptr
  %141 = load <8 x i32>, ptr %140, align 4
  %142 = inttoptr i64 %139 to ptr
  store <8 x i32> %141, ptr %142, align 4
  %143 = icmp samesign ugt i64 %133, 1
  br i1 %143, label %132, label %294
144:
  %145 = add i64 %310, 4
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = shl nuw nsw i64 %148, 1
  %150 = add i64 %67, 8
  %151 = add i64 %150, %149
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = zext i32 %153 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @2(ptr %4, i64 %0, i64 %58, i64 %154)
  %155 = load i64, ptr %4, align 8
  %156 = load i64, ptr %65, align 8
  %157 = add nuw i64 %155, 7
  %158 = lshr i64 %157, 3
  %159 = icmp slt i64 %155, 1
  %160 = icmp eq i64 %158, 0
  %161 = select i1 %159, i1 true, i1 %160
  br i1 %161, label %166, label %162
162:
  %163 = load i64, ptr %44, align 8
  %164 = add i64 %46, 8
  %165 = add i64 %164, %163
  br label %191
166:
  %167 = shl nsw i64 %155, 2
  %168 = add nsw i64 %156, %167
  store i64 %168, ptr %65, align 8
  %169 = load i64, ptr %44, align 8
  %170 = add i64 %52, 8
  %171 = add i64 %170, %169
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = inttoptr i64 %168 to ptr
  store i32 %173, ptr %174, align 4
  %175 = add nsw i64 %168, 4
  store i64 %175, ptr %65, align 8
  %176 = load i64, ptr %44, align 8
  %177 = add nsw i64 %176, %46
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = lshr i32 %179, 1
  %181 = zext nneg i32 %180 to i64
  %182 = sub nsw i64 %181, %155
  %183 = add nuw i64 %182, 7
  %184 = lshr i64 %183, 3
  %185 = icmp slt i64 %182, 1
  %186 = icmp eq i64 %184, 0
  %187 = select i1 %185, i1 true, i1 %186
  br i1 %187, label %294, label %188
188:
  %189 = add i64 %167, 8
  %190 = add i64 %189, %177
  br label %203
191:
  %192 = phi i64 [ %158, %162 ], [ %194, %191 ]
  %193 = phi i64 [ 0, %162 ], [ %195, %191 ]
  %194 = add nsw i64 %192, -1
  %195 = add nuw i64 %193, 8
  %196 = shl nsw i64 %193, 2
  %197 = add nsw i64 %165, %196
  %198 = add nsw i64 %196, %156
  %199 = inttoptr i64 %197 to ptr
  %200 = load <8 x i32>, ptr %199, align 4
  %201 = inttoptr i64 %198 to ptr
  store <8 x i32> %200, ptr %201, align 4
  %202 = icmp samesign ugt i64 %192, 1
  br i1 %202, label %191, label %166
203:
  %204 = phi i64 [ %184, %188 ], [ %206, %203 ]
  %205 = phi i64 [ 0, %188 ], [ %207, %203 ]
  %206 = add nsw i64 %204, -1
  %207 = add nuw i64 %205, 8
  %208 = shl nsw i64 %205, 2
  %209 = add nsw i64 %190, %208
  %210 = add nsw i64 %208, %175
  %211 = inttoptr i64 %209 to ptr
  %212 = load <8 x i32>, ptr %211, align 4
  %213 = inttoptr i64 %210 to ptr
  store <8 x i32> %212, ptr %213, align 4
  %214 = icmp samesign ugt i64 %204, 1
  br i1 %214, label %203, label %294
215:
  %216 = shl nsw i64 %58, 1
  %217 = add nsw i64 %67, %216
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = lshr i32 %219, 1
  %221 = icmp eq i32 %220, 0
  br i1 %221, label %299, label %222
222:
  %223 = zext nneg i32 %220 to i64
  %224 = add i64 %216, 8
  br label %263
225:
  %226 = add i64 %275, %288
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = add nsw i64 %266, 1
  br label %230
230:
  %231 = phi i32 [ %228, %225 ], [ 0, %281 ], [ 0, %263 ]
  %232 = phi i64 [ %229, %225 ], [ %266, %281 ], [ %266, %263 ]
  %233 = add nsw i64 %270, %46
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = lshr i32 %235, 1
  %237 = zext nneg i32 %236 to i64
  %238 = icmp slt i64 %265, %237
  br i1 %238, label %239, label %257
239:
  %240 = add i64 %233, 4
  %241 = inttoptr i64 %240 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = zext i32 %242 to i64
  %244 = shl nuw nsw i64 %243, 1
  %245 = shl i64 %265, 2
  %246 = add i64 %245, 8
  %247 = add i64 %270, %246
  %248 = add i64 %247, %244
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = icmp eq i32 %250, %274
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %233, %246
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = add nsw i64 %265, 1
  br label %257
257:
  %258 = phi i32 [ %255, %252 ], [ %231, %239 ], [ %231, %230 ]
  %259 = phi i64 [ %256, %252 ], [ %265, %239 ], [ %265, %230 ]
  %260 = inttoptr i64 %264 to ptr
  store i32 %258, ptr %260, align 4
  %261 = add nsw i64 %264, 4
  store i64 %261, ptr %65, align 8
  %262 = icmp eq i64 %268, %223
  br i1 %262, label %299, label %263
263:
  %264 = phi i64 [ %66, %222 ], [ %261, %257 ]
  %265 = phi i64 [ 0, %222 ], [ %259, %257 ]
  %266 = phi i64 [ 0, %222 ], [ %232, %257 ]
  %267 = phi i64 [ 0, %222 ], [ %268, %257 ]
  %268 = add nuw nsw i64 %267, 1
  %269 = shl i64 %267, 2
  %270 = load i64, ptr %44, align 8
  %271 = add i64 %224, %269
  %272 = add i64 %271, %270
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = add nsw i64 %270, %52
  %276 = inttoptr i64 %275 to ptr
  %277 = load i32, ptr %276, align 4
  %278 = lshr i32 %277, 1
  %279 = zext nneg i32 %278 to i64
  %280 = icmp slt i64 %266, %279
  br i1 %280, label %281, label %230
281:
  %282 = add i64 %275, 4
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = zext i32 %284 to i64
  %286 = shl nuw nsw i64 %285, 1
  %287 = shl i64 %266, 2
  %288 = add i64 %287, 8
  %289 = add i64 %288, %270
  %290 = add i64 %289, %286
  %291 = inttoptr i64 %290 to ptr
  %292 = load i32, ptr %291, align 4
  %293 = icmp eq i32 %292, %274
  br i1 %293, label %225, label %230
294:
  %295 = phi i64 [ %111, %95 ], [ %182, %203 ], [ %182, %166 ], [ %111, %132 ]
  %296 = phi i64 [ %104, %95 ], [ %175, %203 ], [ %175, %166 ], [ %104, %132 ]
  %297 = shl nsw i64 %295, 2
  %298 = add nsw i64 %297, %296
  store i64 %298, ptr %65, align 8
  br label %299
299:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %66, i64 %58)
  %300 = load i64, ptr %7, align 8
  %301 = load i64, ptr %60, align 8
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %321, label %324
303:
  %304 = add i64 %67, %53
  %305 = inttoptr i64 %304 to ptr
  %306 = load i32, ptr %305, align 4
  %307 = zext i32 %306 to i64
  %308 = icmp eq i64 %58, %307
  br i1 %308, label %309, label %73
309:
  %310 = add nsw i64 %67, %52
  %311 = inttoptr i64 %310 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = and i32 %312, -2
  %314 = icmp eq i32 %313, 2
  br i1 %314, label %315, label %215
315:
  %316 = add i64 %68, 4
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = zext i32 %318 to i64
  %320 = icmp eq i64 %58, %319
  br i1 %320, label %215, label %144
321:
  store i64 %9, ptr %22, align 8
  %322 = shl i64 %300, 32
  %323 = or disjoint i64 %322, 54
  store i64 %323, ptr %20, align 8
  br label %324
324:
  %325 = phi i64 [ 0, %42 ], [ 0, %37 ], [ %28, %3 ], [ %300, %299 ], [ %300, %321 ]
  ret i64 %325
}
define i64 @image(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %44
11:
  %12 = add i64 %0, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %1, 1
  %19 = add nsw i64 %17, %18
  %20 = add nsw i64 %19, 8
  %21 = inttoptr i64 %19 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = lshr i32 %22, 1
  %24 = zext nneg i32 %23 to i64
  %25 = add nuw nsw i64 %24, 7
  %26 = lshr i64 %25, 3
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %28, label %32
28:
  %29 = shl nuw nsw i64 %24, 2
  %30 = add nsw i64 %29, %14
  store i64 %30, ptr %13, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %0, i64 %14, i64 0)
  %31 = load i64, ptr %3, align 8
  br label %44
32:
  %33 = phi i64 [ %35, %32 ], [ %26, %11 ]
  %34 = phi i64 [ %36, %32 ], [ 0, %11 ]
  %35 = add nsw i64 %33, -1
  %36 = add nuw nsw i64 %34, 8
  %37 = shl nsw i64 %34, 2
  %38 = add nsw i64 %20, %37
  %39 = add nsw i64 %37, %14
  %40 = inttoptr i64 %38 to ptr
  %41 = load <8 x i32>, ptr %40, align 4
  %42 = inttoptr i64 %39 to ptr
  store <8 x i32> %41, ptr %42, align 4
  %43 = icmp samesign ugt i64 %33, 1
  br i1 %43, label %32, label %28
44:
  %45 = phi i64 [ 0, %6 ], [ %31, %28 ]
  ret i64 %45
}
define i64 @append(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061753
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 42
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %94
29:
  %30 = and i64 %1, 7
  %31 = icmp eq i64 %30, 4
  br i1 %31, label %32, label %42
32:
  %33 = add i64 %0, 32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = shl nsw i64 %1, 1
  %37 = add nsw i64 %35, %36
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = and i32 %39, 1
  %41 = icmp eq i32 %40, 0
  br i1 %41, label %42, label %47
42:
  %43 = add i64 %0, 40
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = or i64 %45, 1
  store i64 %46, ptr %44, align 8
  br label %94
47:
  %48 = add i64 %0, 48
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add nsw i64 %37, 8
  %52 = lshr i32 %39, 1
  %53 = zext nneg i32 %52 to i64
  %54 = add nuw nsw i64 %53, 7
  %55 = lshr i64 %54, 3
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %79
57:
  %58 = shl nuw nsw i64 %53, 2
  %59 = add nsw i64 %50, %58
  %60 = trunc i64 %2 to i32
  %61 = inttoptr i64 %59 to ptr
  store i32 %60, ptr %61, align 4
  %62 = add nsw i64 %59, 4
  store i64 %62, ptr %49, align 8
  %63 = sub nsw i64 %62, %50
  %64 = lshr i64 %63, 1
  %65 = and i64 %64, 4294967294
  %66 = or disjoint i64 %65, 1
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %0, i64 3, i64 %66)
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %72, label %71
71:
  store i64 %50, ptr %49, align 8
  br label %75
72:
  %73 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %50, i64 %73)
  %74 = load i64, ptr %4, align 8
  br label %75
75:
  %76 = phi i64 [ 0, %71 ], [ %74, %72 ]
  %77 = load i64, ptr %68, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %91, label %94
79:
  %80 = phi i64 [ %83, %79 ], [ 0, %47 ]
  %81 = phi i64 [ %82, %79 ], [ %55, %47 ]
  %82 = add nsw i64 %81, -1
  %83 = add nuw nsw i64 %80, 8
  %84 = shl nsw i64 %80, 2
  %85 = add nsw i64 %51, %84
  %86 = add nsw i64 %84, %50
  %87 = inttoptr i64 %85 to ptr
  %88 = load <8 x i32>, ptr %87, align 4
  %89 = inttoptr i64 %86 to ptr
  store <8 x i32> %88, ptr %89, align 4
  %90 = icmp samesign ugt i64 %81, 1
  br i1 %90, label %79, label %57
91:
  store i64 %7, ptr %20, align 8
  %92 = shl i64 %76, 32
  %93 = or disjoint i64 %92, 42
  store i64 %93, ptr %18, align 8
  br label %94
94:
  %95 = phi i64 [ %26, %3 ], [ 0, %42 ], [ %76, %75 ], [ %76, %91 ]
  ret i64 %95
}
define i64 @concatenate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  %5 = shl i64 %2, 32
  %6 = or i64 %5, %1
  %7 = add nsw i64 %0, 35652096
  %8 = xor i64 %6, -7046029254386353131
  %9 = zext i64 %8 to i128
  %10 = mul nuw i128 %9, 15485907386658061757
  %11 = lshr i128 %10, 64
  %12 = xor i128 %11, %10
  %13 = trunc i128 %12 to i64
  %14 = and i64 %13, 262128
  %15 = add nsw i64 %7, %14
  %16 = add i64 %15, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %15 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = and i64 %18, 4294967295
  %22 = icmp ne i64 %20, %6
  %23 = icmp ne i64 %21, 46
  %24 = or i1 %22, %23
  %25 = lshr i64 %18, 32
  %26 = icmp eq i64 %25, 0
  %27 = or i1 %26, %24
  br i1 %27, label %28, label %371
28:
  %29 = and i64 %1, 255
  %30 = icmp eq i64 %29, 6
  %31 = and i64 %2, 255
  %32 = icmp eq i64 %31, 6
  %33 = and i1 %30, %32
  br i1 %33, label %34, label %263
34:
  %35 = add i64 %0, 48
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 40
  %41 = inttoptr i64 %40 to ptr
  br label %244
42:
  %43 = load i64, ptr %41, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %41, align 8
  br label %243
45:
  %46 = load i64, ptr %36, align 8
  %47 = add nuw nsw i64 %261, 7
  %48 = lshr i64 %47, 3
  %49 = icmp eq i64 %48, 0
  br i1 %49, label %50, label %53
50:
  %51 = shl nuw nsw i64 %261, 2
  %52 = add nsw i64 %46, %51
  store i64 %52, ptr %36, align 8
  br label %243
53:
  %54 = phi i64 [ %56, %53 ], [ %48, %45 ]
  %55 = phi i64 [ %57, %53 ], [ 0, %45 ]
  %56 = add nsw i64 %54, -1
  %57 = add nuw nsw i64 %55, 8
  %58 = shl nsw i64 %55, 2
  %59 = add nsw i64 %257, %58
  %60 = add nsw i64 %58, %46
  %61 = inttoptr i64 %59 to ptr
  %62 = load <8 x i32>, ptr %61, align 4
  %63 = inttoptr i64 %60 to ptr
  store <8 x i32> %62, ptr %63, align 4
  %64 = icmp samesign ugt i64 %54, 1
  br i1 %64, label %53, label %50
65:
  %66 = load i64, ptr %39, align 8
  %67 = add i64 %66, 192
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %71, label %72
71:
  store i64 1, ptr %68, align 8
  br label %72
72:
  %73 = load i64, ptr %36, align 8
  %74 = sub nsw i64 %73, %37
  %75 = ashr i64 %74, 2
  store i64 %37, ptr %36, align 8
  %76 = load i64, ptr %41, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %78, label %371
78:
  %79 = load i64, ptr %39, align 8
  %80 = add i64 %79, 208
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl i64 %75, 32
  %84 = xor i64 %83, -7046029254386353131
  %85 = icmp sgt i64 %75, 3
  br i1 %85, label %86, label %109
86:
  %87 = add i64 %37, 8
  %88 = add nsw i64 %75, -8
  br label %89
89:
  %90 = phi i64 [ %106, %89 ], [ %84, %86 ]
  %91 = phi i64 [ %107, %89 ], [ 0, %86 ]
  %92 = shl i64 %91, 2
  %93 = add i64 %92, %37
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 4
  %96 = xor i64 %95, -6884282663029611473
  %97 = add i64 %87, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 4
  %100 = xor i64 %99, %90
  %101 = zext i64 %96 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %102, %101
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add nuw nsw i64 %91, 4
  %108 = icmp sgt i64 %91, %88
  br i1 %108, label %109, label %89
109:
  %110 = phi i64 [ %84, %78 ], [ %106, %89 ]
  %111 = phi i64 [ 0, %78 ], [ %107, %89 ]
  %112 = icmp slt i64 %111, %75
  br i1 %112, label %113, label %129
113:
  %114 = phi i64 [ %126, %113 ], [ %110, %109 ]
  %115 = phi i64 [ %127, %113 ], [ %111, %109 ]
  %116 = shl i64 %115, 2
  %117 = add i64 %116, %37
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = xor i64 %114, %120
  %122 = zext i64 %121 to i128
  %123 = mul nuw i128 %122, 15485907386658061715
  %124 = lshr i128 %123, 64
  %125 = xor i128 %124, %123
  %126 = trunc i128 %125 to i64
  %127 = add nuw nsw i64 %115, 1
  %128 = icmp eq i64 %127, %75
  br i1 %128, label %129, label %113
129:
  %130 = phi i64 [ %110, %109 ], [ %126, %113 ]
  %131 = zext i64 %130 to i128
  %132 = mul nuw i128 %131, 15485907386658061715
  %133 = lshr i128 %132, 64
  %134 = xor i128 %133, %132
  %135 = trunc i128 %134 to i64
  %136 = and i64 %135, 4294967295
  %137 = lshr i64 %135, 13
  %138 = and i64 %137, 524280
  %139 = add i64 %82, 64
  %140 = add i64 %139, %138
  %141 = add i64 %82, 32
  %142 = inttoptr i64 %141 to ptr
  %143 = add i64 %82, 8
  %144 = inttoptr i64 %143 to ptr
  %145 = inttoptr i64 %82 to ptr
  %146 = and i64 %74, -4
  %147 = add i64 %146, 47
  %148 = and i64 %147, -8
  %149 = add i64 %82, 16
  %150 = inttoptr i64 %149 to ptr
  %151 = add i64 %82, 24
  %152 = inttoptr i64 %151 to ptr
  %153 = trunc i64 %75 to i32
  %154 = icmp slt i64 %75, 1
  br label %155
155:
  %156 = phi i64 [ %136, %129 ], [ %239, %235 ]
  %157 = phi i64 [ %140, %129 ], [ %238, %235 ]
  %158 = inttoptr i64 %157 to ptr
  %159 = load atomic i64, ptr %158 acquire, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %204
161:
  %162 = cmpxchg ptr %142, i64 0, i64 1 acq_rel acquire, align 8
  %163 = extractvalue { i64, i1 } %162, 1
  br i1 %163, label %167, label %164
164:
  %165 = cmpxchg ptr %142, i64 0, i64 1 acq_rel acquire, align 8
  %166 = extractvalue { i64, i1 } %165, 1
  br i1 %166, label %167, label %164
167:
  %168 = load i64, ptr %144, align 8
  %169 = load i64, ptr %145, align 8
  %170 = add nsw i64 %168, %148
  %171 = load i64, ptr %150, align 8
  %172 = icmp sgt i64 %170, %171
  br i1 %172, label %193, label %173
173:
  %174 = load i64, ptr %152, align 8
  %175 = icmp slt i64 %169, %174
  br i1 %175, label %176, label %193
176:
  %177 = load i64, ptr %158, align 8
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %179, label %193
179:
  %180 = trunc i64 %169 to i32
  %181 = add i64 %168, 32
  %182 = inttoptr i64 %181 to ptr
  store i32 %180, ptr %182, align 4
  %183 = add i64 %168, 36
  %184 = inttoptr i64 %183 to ptr
  store i32 %153, ptr %184, align 4
  br i1 %154, label %187, label %185
185:
  %186 = add i64 %168, 40
  br label %194
187:
  %188 = xor i64 %169, -1
  %189 = shl i64 %188, 3
  %190 = add i64 %189, %82
  %191 = inttoptr i64 %190 to ptr
  store i64 %168, ptr %191, align 8
  store i64 %170, ptr %144, align 8
  %192 = add nsw i64 %169, 1
  store atomic i64 %192, ptr %145 release, align 8
  store atomic i64 %168, ptr %158 release, align 8
  br label %193
193:
  store atomic i64 0, ptr %142 release, align 8
  br label %204
194:
  %195 = phi i64 [ 0, %185 ], [ %196, %194 ]
  %196 = add nuw nsw i64 %195, 1
  %197 = shl i64 %195, 2
  %198 = add i64 %197, %37
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = add i64 %186, %197
  %202 = inttoptr i64 %201 to ptr
  store i32 %200, ptr %202, align 4
  %203 = icmp eq i64 %75, %196
  br i1 %203, label %187, label %194
204:
  %205 = load atomic i64, ptr %158 acquire, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %240, label %207
207:
  %208 = add i64 %205, 36
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = icmp eq i64 %75, %211
  br i1 %212, label %213, label %235
213:
  %214 = add nsw i64 %205, 40
  br label %215
215:
  %216 = phi i64 [ 0, %213 ], [ %233, %232 ]
  %217 = shl nsw i64 %216, 2
  %218 = add nsw i64 %214, %217
  %219 = add nsw i64 %217, %37
  %220 = inttoptr i64 %218 to ptr
  %221 = load <8 x i32>, ptr %220, align 4
  %222 = inttoptr i64 %219 to ptr
  %223 = load <8 x i32>, ptr %222, align 4
  %224 = icmp ne <8 x i32> %221, %223
  %225 = bitcast <8 x i1> %224 to i8
  %226 = icmp eq i8 %225, 0
  br i1 %226, label %232, label %227
227:
  %228 = tail call i8 @llvm.cttz.i8(i8 %225, i1 true)
  %229 = zext nneg i8 %228 to i64
  %230 = or disjoint i64 %216, %229
  %231 = icmp slt i64 %230, %75
  br i1 %231, label %235, label %310
232:
  %233 = add nuw nsw i64 %216, 8
  %234 = icmp slt i64 %233, %75
  br i1 %234, label %215, label %310
235:
  %236 = shl nuw nsw i64 %156, 3
  %237 = and i64 %236, 24
  %238 = add nsw i64 %205, %237
  %239 = lshr i64 %156, 2
  br label %155
240:
  %241 = load i64, ptr %41, align 8
  %242 = or i64 %241, 1
  store i64 %242, ptr %41, align 8
  br label %371
243:
  br i1 %245, label %244, label %65
244:
  %245 = phi i1 [ true, %34 ], [ false, %243 ]
  %246 = phi i64 [ %1, %34 ], [ %2, %243 ]
  %247 = ashr i64 %246, 8
  %248 = xor i64 %247, -1
  %249 = shl nsw i64 %248, 3
  %250 = load i64, ptr %39, align 8
  %251 = add i64 %250, 208
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = add i64 %253, %249
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = add nsw i64 %256, 40
  %258 = add i64 %256, 36
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = zext i32 %260 to i64
  %262 = icmp ugt i32 %260, 16777216
  br i1 %262, label %42, label %45
263:
  %264 = and i64 %1, 7
  %265 = icmp eq i64 %264, 4
  br i1 %265, label %266, label %286
266:
  %267 = add i64 %0, 32
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = shl nsw i64 %1, 1
  %271 = add nsw i64 %269, %270
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = and i32 %273, 1
  %275 = icmp ne i32 %274, 0
  %276 = and i64 %2, 7
  %277 = icmp eq i64 %276, 4
  %278 = and i1 %277, %275
  br i1 %278, label %279, label %286
279:
  %280 = shl nsw i64 %2, 1
  %281 = add nsw i64 %269, %280
  %282 = inttoptr i64 %281 to ptr
  %283 = load i32, ptr %282, align 4
  %284 = and i32 %283, 1
  %285 = icmp eq i32 %284, 0
  br i1 %285, label %286, label %291
286:
  %287 = add i64 %0, 40
  %288 = inttoptr i64 %287 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = or i64 %289, 1
  store i64 %290, ptr %288, align 8
  br label %371
291:
  %292 = lshr i32 %273, 1
  %293 = lshr i32 %283, 1
  %294 = add nuw i32 %293, %292
  %295 = icmp ugt i32 %294, 16777216
  br i1 %295, label %296, label %301
296:
  %297 = add i64 %0, 40
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = or i64 %299, 1
  store i64 %300, ptr %298, align 8
  br label %371
301:
  %302 = add i64 %0, 48
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = add nsw i64 %271, 8
  %306 = zext nneg i32 %292 to i64
  %307 = add nuw nsw i64 %306, 7
  %308 = lshr i64 %307, 3
  %309 = icmp eq i64 %308, 0
  br i1 %309, label %322, label %335
310:
  %311 = add i64 %205, 32
  %312 = inttoptr i64 %311 to ptr
  %313 = load i32, ptr %312, align 4
  %314 = zext i32 %313 to i64
  %315 = shl nuw nsw i64 %314, 8
  %316 = or disjoint i64 %315, 6
  %317 = load i64, ptr %41, align 8
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %319, label %371
319:
  store i64 %6, ptr %19, align 8
  %320 = shl i64 %316, 32
  %321 = or disjoint i64 %320, 46
  store i64 %321, ptr %17, align 8
  br label %371
322:
  %323 = shl nuw nsw i64 %306, 2
  %324 = add nsw i64 %304, %323
  store i64 %324, ptr %303, align 8
  %325 = load i64, ptr %268, align 8
  %326 = add nsw i64 %325, %280
  %327 = add nsw i64 %326, 8
  %328 = inttoptr i64 %326 to ptr
  %329 = load i32, ptr %328, align 4
  %330 = lshr i32 %329, 1
  %331 = zext nneg i32 %330 to i64
  %332 = add nuw nsw i64 %331, 7
  %333 = lshr i64 %332, 3
  %334 = icmp eq i64 %333, 0
  br i1 %334, label %347, label %356
335:
  %336 = phi i64 [ %338, %335 ], [ %308, %301 ]
  %337 = phi i64 [ %339, %335 ], [ 0, %301 ]
  %338 = add nsw i64 %336, -1
  %339 = add nuw nsw i64 %337, 8
  %340 = shl nsw i64 %337, 2
  %341 = add nsw i64 %305, %340
  %342 = add nsw i64 %340, %304
  %343 = inttoptr i64 %341 to ptr
  %344 = load <8 x i32>, ptr %343, align 4
  %345 = inttoptr i64 %342 to ptr
  store <8 x i32> %344, ptr %345, align 4
  %346 = icmp samesign ugt i64 %336, 1
  br i1 %346, label %335, label %322
347:
  %348 = add nuw nsw i64 %331, %306
  %349 = shl nuw nsw i64 %348, 2
  %350 = add i64 %349, %304
  store i64 %350, ptr %303, align 8
  call fastcc void @17(ptr %4, i64 %0, i64 %304)
  %351 = load i64, ptr %4, align 8
  %352 = add i64 %0, 40
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = icmp eq i64 %354, 0
  br i1 %355, label %368, label %371
356:
  %357 = phi i64 [ %360, %356 ], [ 0, %322 ]
  %358 = phi i64 [ %359, %356 ], [ %333, %322 ]
  %359 = add nsw i64 %358, -1
  %360 = add nuw nsw i64 %357, 8
  %361 = shl nsw i64 %357, 2
  %362 = add nsw i64 %327, %361
  %363 = add nsw i64 %361, %324
  %364 = inttoptr i64 %362 to ptr
  %365 = load <8 x i32>, ptr %364, align 4
  %366 = inttoptr i64 %363 to ptr
  store <8 x i32> %365, ptr %366, align 4
  %367 = icmp samesign ugt i64 %358, 1
  br i1 %367, label %356, label %347
368:
  store i64 %6, ptr %19, align 8
  %369 = shl i64 %351, 32
  %370 = or disjoint i64 %369, 46
  store i64 %370, ptr %17, align 8
  br label %371
371:
  %372 = phi i64 [ 0, %72 ], [ 0, %296 ], [ 0, %286 ], [ %25, %3 ], [ %316, %319 ], [ %316, %310 ], [ 0, %240 ], [ %351, %347 ], [ %351, %368 ]
  ret i64 %372
}
define i64 @subsequence(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = and i64 %2, 1
  %8 = and i64 %7, %3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %266, label %10
10:
  %11 = and i64 %1, 255
  %12 = icmp eq i64 %11, 6
  br i1 %12, label %13, label %263
13:
  %14 = shl i64 %2, 32
  %15 = ashr i64 %14, 33
  %16 = shl i64 %3, 32
  %17 = ashr i64 %16, 33
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 208
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = ashr i64 %1, 8
  %25 = xor i64 %24, -1
  %26 = shl nsw i64 %25, 3
  %27 = add i64 %23, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp sgt i64 %15, %17
  br i1 %33, label %74, label %34
34:
  %35 = add i64 %29, 36
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = icmp slt i64 %15, 1
  %39 = tail call i32 @llvm.umin.i32(i32 %37, i32 16777216)
  %40 = zext nneg i32 %39 to i64
  %41 = icmp sgt i64 %17, %40
  %42 = select i1 %38, i1 true, i1 %41
  br i1 %42, label %43, label %48
43:
  %44 = add i64 %0, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %375
48:
  %49 = sub nsw i64 %17, %15
  %50 = add nuw nsw i64 %49, 8
  %51 = lshr i64 %50, 3
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %57, label %53
53:
  %54 = shl nuw nsw i64 %15, 2
  %55 = add nuw nsw i64 %54, 36
  %56 = add i64 %55, %29
  br label %62
57:
  %58 = shl nsw i64 %49, 2
  %59 = add nsw i64 %58, 4
  %60 = add nsw i64 %59, %32
  store i64 %60, ptr %31, align 8
  %61 = load i64, ptr %19, align 8
  br label %74
62:
  %63 = phi i64 [ %51, %53 ], [ %65, %62 ]
  %64 = phi i64 [ 0, %53 ], [ %66, %62 ]
  %65 = add nsw i64 %63, -1
  %66 = add nuw i64 %64, 8
  %67 = shl nsw i64 %64, 2
  %68 = add nsw i64 %56, %67
  %69 = add nsw i64 %67, %32
  %70 = inttoptr i64 %68 to ptr
  %71 = load <8 x i32>, ptr %70, align 4
  %72 = inttoptr i64 %69 to ptr
  store <8 x i32> %71, ptr %72, align 4
  %73 = icmp samesign ugt i64 %63, 1
  br i1 %73, label %62, label %57
74:
  %75 = phi i64 [ %60, %57 ], [ %32, %13 ]
  %76 = phi i64 [ %61, %57 ], [ %20, %13 ]
  %77 = add i64 %76, 192
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %81, label %83
81:
  store i64 1, ptr %78, align 8
  %82 = load i64, ptr %31, align 8
  br label %83
83:
  %84 = phi i64 [ %82, %81 ], [ %75, %74 ]
  %85 = sub nsw i64 %84, %32
  %86 = ashr i64 %85, 2
  store i64 %32, ptr %31, align 8
  %87 = add i64 %0, 40
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = icmp eq i64 %89, 0
  br i1 %90, label %91, label %375
91:
  %92 = load i64, ptr %19, align 8
  %93 = add i64 %92, 208
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = shl i64 %86, 32
  %97 = xor i64 %96, -7046029254386353131
  %98 = icmp sgt i64 %86, 3
  br i1 %98, label %99, label %122
99:
  %100 = add i64 %32, 8
  %101 = add nsw i64 %86, -8
  br label %102
102:
  %103 = phi i64 [ %119, %102 ], [ %97, %99 ]
  %104 = phi i64 [ %120, %102 ], [ 0, %99 ]
  %105 = shl i64 %104, 2
  %106 = add i64 %105, %32
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 4
  %109 = xor i64 %108, -6884282663029611473
  %110 = add i64 %100, %105
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 4
  %113 = xor i64 %112, %103
  %114 = zext i64 %109 to i128
  %115 = zext i64 %113 to i128
  %116 = mul nuw i128 %115, %114
  %117 = lshr i128 %116, 64
  %118 = xor i128 %117, %116
  %119 = trunc i128 %118 to i64
  %120 = add nuw nsw i64 %104, 4
  %121 = icmp sgt i64 %104, %101
  br i1 %121, label %122, label %102
122:
  %123 = phi i64 [ %97, %91 ], [ %119, %102 ]
  %124 = phi i64 [ 0, %91 ], [ %120, %102 ]
  %125 = icmp slt i64 %124, %86
  br i1 %125, label %126, label %142
126:
  %127 = phi i64 [ %139, %126 ], [ %123, %122 ]
  %128 = phi i64 [ %140, %126 ], [ %124, %122 ]
  %129 = shl i64 %128, 2
  %130 = add i64 %129, %32
  %131 = inttoptr i64 %130 to ptr
  %132 = load i32, ptr %131, align 4
  %133 = zext i32 %132 to i64
  %134 = xor i64 %127, %133
  %135 = zext i64 %134 to i128
  %136 = mul nuw i128 %135, 15485907386658061715
  %137 = lshr i128 %136, 64
  %138 = xor i128 %137, %136
  %139 = trunc i128 %138 to i64
  %140 = add nuw nsw i64 %128, 1
  %141 = icmp eq i64 %140, %86
  br i1 %141, label %142, label %126
142:
  %143 = phi i64 [ %123, %122 ], [ %139, %126 ]
  %144 = zext i64 %143 to i128
  %145 = mul nuw i128 %144, 15485907386658061715
  %146 = lshr i128 %145, 64
  %147 = xor i128 %146, %145
  %148 = trunc i128 %147 to i64
  %149 = and i64 %148, 4294967295
  %150 = lshr i64 %148, 13
  %151 = and i64 %150, 524280
  %152 = add i64 %95, 64
  %153 = add i64 %152, %151
  %154 = add i64 %95, 32
  %155 = inttoptr i64 %154 to ptr
  %156 = add i64 %95, 8
  %157 = inttoptr i64 %156 to ptr
  %158 = inttoptr i64 %95 to ptr
  %159 = and i64 %85, -4
  %160 = add i64 %159, 47
  %161 = and i64 %160, -8
  %162 = add i64 %95, 16
  %163 = inttoptr i64 %162 to ptr
  %164 = add i64 %95, 24
  %165 = inttoptr i64 %164 to ptr
  %166 = trunc i64 %86 to i32
  %167 = icmp slt i64 %86, 1
  br label %168
168:
  %169 = phi i64 [ %149, %142 ], [ %252, %248 ]
  %170 = phi i64 [ %153, %142 ], [ %251, %248 ]
  %171 = inttoptr i64 %170 to ptr
  %172 = load atomic i64, ptr %171 acquire, align 8
  %173 = icmp eq i64 %172, 0
  br i1 %173, label %174, label %217
174:
  %175 = cmpxchg ptr %155, i64 0, i64 1 acq_rel acquire, align 8
  %176 = extractvalue { i64, i1 } %175, 1
  br i1 %176, label %180, label %177
177:
  %178 = cmpxchg ptr %155, i64 0, i64 1 acq_rel acquire, align 8
  %179 = extractvalue { i64, i1 } %178, 1
  br i1 %179, label %180, label %177
180:
  %181 = load i64, ptr %157, align 8
  %182 = load i64, ptr %158, align 8
  %183 = add nsw i64 %181, %161
  %184 = load i64, ptr %163, align 8
  %185 = icmp sgt i64 %183, %184
  br i1 %185, label %206, label %186
186:
  %187 = load i64, ptr %165, align 8
  %188 = icmp slt i64 %182, %187
  br i1 %188, label %189, label %206
189:
  %190 = load i64, ptr %171, align 8
  %191 = icmp eq i64 %190, 0
  br i1 %191, label %192, label %206
192:
  %193 = trunc i64 %182 to i32
  %194 = add i64 %181, 32
  %195 = inttoptr i64 %194 to ptr
  store i32 %193, ptr %195, align 4
  %196 = add i64 %181, 36
  %197 = inttoptr i64 %196 to ptr
  store i32 %166, ptr %197, align 4
  br i1 %167, label %200, label %198
198:
  %199 = add i64 %181, 40
  br label %207
200:
  %201 = xor i64 %182, -1
  %202 = shl i64 %201, 3
  %203 = add i64 %202, %95
  %204 = inttoptr i64 %203 to ptr
  store i64 %181, ptr %204, align 8
  store i64 %183, ptr %157, align 8
  %205 = add nsw i64 %182, 1
  store atomic i64 %205, ptr %158 release, align 8
  store atomic i64 %181, ptr %171 release, align 8
  br label %206
206:
  store atomic i64 0, ptr %155 release, align 8
  br label %217
207:
  %208 = phi i64 [ 0, %198 ], [ %209, %207 ]
  %209 = add nuw nsw i64 %208, 1
  %210 = shl i64 %208, 2
  %211 = add i64 %210, %32
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = add i64 %199, %210
  %215 = inttoptr i64 %214 to ptr
  store i32 %213, ptr %215, align 4
  %216 = icmp eq i64 %86, %209
  br i1 %216, label %200, label %207
217:
  %218 = load atomic i64, ptr %171 acquire, align 8
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %260, label %220
220:
  %221 = add i64 %218, 36
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = zext i32 %223 to i64
  %225 = icmp eq i64 %86, %224
  br i1 %225, label %226, label %248
226:
  %227 = add nsw i64 %218, 40
  br label %228
228:
  %229 = phi i64 [ 0, %226 ], [ %246, %245 ]
  %230 = shl nsw i64 %229, 2
  %231 = add nsw i64 %227, %230
  %232 = add nsw i64 %230, %32
  %233 = inttoptr i64 %231 to ptr
  %234 = load <8 x i32>, ptr %233, align 4
  %235 = inttoptr i64 %232 to ptr
  %236 = load <8 x i32>, ptr %235, align 4
  %237 = icmp ne <8 x i32> %234, %236
  %238 = bitcast <8 x i1> %237 to i8
  %239 = icmp eq i8 %238, 0
  br i1 %239, label %245, label %240
240:
  %241 = tail call i8 @llvm.cttz.i8(i8 %238, i1 true)
  %242 = zext nneg i8 %241 to i64
  %243 = or disjoint i64 %229, %242
  %244 = icmp slt i64 %243, %86
  br i1 %244, label %248, label %253
245:
  %246 = add nuw nsw i64 %229, 8
  %247 = icmp slt i64 %246, %86
  br i1 %247, label %228, label %253
248:
  %249 = shl nuw nsw i64 %169, 3
  %250 = and i64 %249, 24
  %251 = add nsw i64 %218, %250
  %252 = lshr i64 %169, 2
  br label %168
253:
  %254 = add i64 %218, 32
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  %258 = shl nuw nsw i64 %257, 8
  %259 = or disjoint i64 %258, 6
  br label %375
260:
  %261 = load i64, ptr %88, align 8
  %262 = or i64 %261, 1
  store i64 %262, ptr %88, align 8
  br label %375
263:
  %264 = and i64 %1, 7
  %265 = icmp eq i64 %264, 4
  br i1 %265, label %271, label %266
266:
  %267 = add i64 %0, 40
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = or i64 %269, 1
  store i64 %270, ptr %268, align 8
  br label %375
271:
  %272 = shl i64 %2, 32
  %273 = or i64 %272, %1
  %274 = add nsw i64 %0, 35914240
  %275 = xor i64 %273, -7046029254386353131
  %276 = zext i64 %275 to i128
  %277 = xor i64 %3, -2960836687051489901
  %278 = zext i64 %277 to i128
  %279 = mul nuw i128 %276, %278
  %280 = lshr i128 %279, 64
  %281 = xor i128 %280, %279
  %282 = trunc i128 %281 to i64
  %283 = and i64 %282, 32752
  %284 = add nsw i64 %274, %283
  %285 = add i64 %284, 8
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = inttoptr i64 %284 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = and i64 %287, 4294967295
  %291 = icmp ne i64 %289, %273
  %292 = icmp ne i64 %290, %3
  %293 = or i1 %291, %292
  %294 = lshr i64 %287, 32
  %295 = icmp eq i64 %294, 0
  %296 = or i1 %295, %293
  br i1 %296, label %297, label %375
297:
  %298 = add i64 %0, 32
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = shl nsw i64 %1, 1
  %302 = add nsw i64 %300, %301
  %303 = inttoptr i64 %302 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = and i32 %304, 1
  %306 = icmp eq i32 %305, 0
  br i1 %306, label %307, label %312
307:
  %308 = add i64 %0, 40
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = or i64 %310, 1
  store i64 %311, ptr %309, align 8
  br label %375
312:
  %313 = add i64 %0, 48
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = shl i64 %3, 32
  %317 = ashr i64 %316, 33
  %318 = ashr i64 %272, 33
  %319 = sub nsw i64 %317, %318
  %320 = icmp sgt i64 %319, -1
  br i1 %320, label %350, label %332
321:
  %322 = add i64 %0, 40
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = or i64 %324, 1
  store i64 %325, ptr %323, align 8
  br label %375
326:
  %327 = add nuw nsw i64 %319, 8
  %328 = lshr i64 %327, 3
  %329 = shl nuw nsw i64 %318, 2
  %330 = add nuw nsw i64 %329, 4
  %331 = add i64 %330, %302
  br label %360
332:
  %333 = phi i64 [ %359, %356 ], [ %315, %312 ]
  %334 = sub nsw i64 %333, %315
  %335 = lshr i64 %334, 1
  %336 = and i64 %335, 4294967294
  %337 = or disjoint i64 %336, 1
  store i64 0, ptr %6, align 8
  call fastcc void @11(ptr %6, i64 %0, i64 3, i64 %337)
  %338 = add i64 %0, 40
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = icmp eq i64 %340, 0
  br i1 %341, label %343, label %342
342:
  store i64 %315, ptr %314, align 8
  br label %346
343:
  %344 = load i64, ptr %6, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %315, i64 %344)
  %345 = load i64, ptr %5, align 8
  br label %346
346:
  %347 = phi i64 [ 0, %342 ], [ %345, %343 ]
  %348 = load i64, ptr %339, align 8
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %372, label %375
350:
  %351 = icmp slt i64 %318, 1
  %352 = lshr i32 %304, 1
  %353 = zext nneg i32 %352 to i64
  %354 = icmp sgt i64 %317, %353
  %355 = select i1 %351, i1 true, i1 %354
  br i1 %355, label %321, label %326
356:
  %357 = shl nuw nsw i64 %319, 2
  %358 = add nuw nsw i64 %357, 4
  %359 = add nsw i64 %358, %315
  store i64 %359, ptr %314, align 8
  br label %332
360:
  %361 = phi i64 [ 0, %326 ], [ %364, %360 ]
  %362 = phi i64 [ %328, %326 ], [ %363, %360 ]
  %363 = add nsw i64 %362, -1
  %364 = add nuw i64 %361, 8
  %365 = shl nsw i64 %361, 2
  %366 = add nsw i64 %331, %365
  %367 = add nsw i64 %365, %315
  %368 = inttoptr i64 %366 to ptr
  %369 = load <8 x i32>, ptr %368, align 4
  %370 = inttoptr i64 %367 to ptr
  store <8 x i32> %369, ptr %370, align 4
  %371 = icmp samesign ugt i64 %362, 1
  br i1 %371, label %360, label %356
372:
  store i64 %273, ptr %288, align 8
  %373 = shl i64 %347, 32
  %374 = or i64 %373, %3
  store i64 %374, ptr %286, align 8
  br label %375
375:
  %376 = phi i64 [ %294, %271 ], [ 0, %321 ], [ 0, %307 ], [ 0, %266 ], [ %347, %372 ], [ %347, %346 ], [ 0, %43 ], [ 0, %83 ], [ %259, %253 ], [ 0, %260 ]
  ret i64 %376
}
define i64 @is_prefix(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %1, 7
  %6 = icmp eq i64 %5, 4
  br i1 %6, label %7, label %27
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %1, 1
  %12 = add nsw i64 %10, %11
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = icmp ne i32 %15, 0
  %17 = and i64 %2, 7
  %18 = icmp eq i64 %17, 4
  %19 = select i1 %16, i1 %18, i1 false
  br i1 %19, label %20, label %27
20:
  %21 = shl nsw i64 %2, 1
  %22 = add nsw i64 %10, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = and i32 %24, 1
  %26 = icmp eq i32 %25, 0
  br i1 %26, label %27, label %32
27:
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = or i64 %30, 1
  store i64 %31, ptr %29, align 8
  br label %72
32:
  %33 = lshr i32 %14, 1
  %34 = zext nneg i32 %33 to i64
  %35 = lshr i32 %24, 1
  %36 = icmp samesign ugt i32 %33, %35
  br i1 %36, label %72, label %37
37:
  %38 = add nsw i64 %12, 8
  %39 = add nsw i64 %22, 8
  br label %40
40:
  %41 = phi i64 [ 0, %37 ], [ %57, %56 ]
  %42 = shl nsw i64 %41, 2
  %43 = add nsw i64 %42, %38
  %44 = add nsw i64 %42, %39
  %45 = inttoptr i64 %43 to ptr
  %46 = load <8 x i32>, ptr %45, align 4
  %47 = inttoptr i64 %44 to ptr
  %48 = load <8 x i32>, ptr %47, align 4
  %49 = icmp ne <8 x i32> %46, %48
  %50 = bitcast <8 x i1> %49 to i8
  %51 = icmp eq i8 %50, 0
  br i1 %51, label %56, label %52
52:
  %53 = tail call i8 @llvm.cttz.i8(i8 %50, i1 true)
  %54 = zext nneg i8 %53 to i64
  %55 = or disjoint i64 %41, %54
  br label %59
56:
  %57 = add nuw nsw i64 %41, 8
  %58 = icmp samesign ult i64 %57, %34
  br i1 %58, label %40, label %59
59:
  %60 = phi i64 [ %55, %52 ], [ %57, %56 ]
  %61 = icmp slt i64 %60, %34
  br i1 %61, label %62, label %72
62:
  %63 = shl i64 %60, 2
  %64 = add i64 %63, %38
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = zext i32 %66 to i64
  %68 = add i64 %63, %39
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = zext i32 %70 to i64
  call fastcc void @4(ptr %4, i64 %0, i64 %67, i64 %71)
  br label %72
72:
  %73 = phi i64 [ 0, %62 ], [ 0, %27 ], [ 0, %32 ], [ 1, %59 ]
  ret i64 %73
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i32 @llvm.umin.i32(i32, i32)
