; made from d59c4a074116127b2084bfdc34467f1a93d702bb5378f90a1b3a552b7fa12b71
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @filter_masks(i64 %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, i64 %6, ptr readonly %7, i64 %8, ptr %9, i64 %10, i64 %11, ptr %12, i64 %13, i64 %14, i64 %15, i64 %16, ptr %17, i64 %18, ptr readonly %19, i64 %20, ptr readonly %21, i64 %22, i64 %23) nounwind {
  %25 = add i64 %0, 32
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %27, 328
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = ptrtoint ptr %12 to i64
  %32 = add i64 %27, 336
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = shl nsw i64 %34, 3
  %36 = add nsw i64 %35, %31
  %37 = add i64 %0, 184
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = add i64 %0, 40
  %41 = inttoptr i64 %40 to ptr
  store i64 0, ptr %41, align 8
  %42 = add i64 %0, 112
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %0, 48
  %46 = inttoptr i64 %45 to ptr
  store i64 %44, ptr %46, align 8
  %47 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %48 = ptrtoint ptr %47 to i64
  %49 = load i64, ptr %26, align 8
  %50 = add i64 %49, 168
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = sub nsw i64 %48, %52
  %54 = add i64 %0, 128
  %55 = inttoptr i64 %54 to ptr
  store i64 %53, ptr %55, align 8
  %56 = sub i64 %16, %15
  %57 = icmp slt i64 %56, 1
  br i1 %57, label %327, label %58
58:
  %59 = shl nsw i64 %14, 3
  %60 = icmp eq i64 %20, 0
  %61 = add nsw i64 %22, -1
  %62 = icmp eq i64 %23, 0
  %63 = shl nsw i64 %30, 3
  %64 = icmp sgt i64 %8, 0
  %65 = add nsw i64 %10, -1
  %66 = icmp slt i64 %3, 1
  %67 = add i64 %0, 56
  %68 = inttoptr i64 %67 to ptr
  %69 = add i64 %0, 64
  %70 = inttoptr i64 %69 to ptr
  %71 = icmp slt i64 %30, 4
  %72 = and i64 %30, 2
  %73 = icmp eq i64 %72, 0
  %74 = and i64 %30, 1
  %75 = icmp eq i64 %74, 0
  %76 = icmp eq i64 %1, 0
  %77 = add i64 %0, 88
  %78 = inttoptr i64 %77 to ptr
  br label %79
79:
  %80 = phi i64 [ %56, %58 ], [ %82, %298 ]
  %81 = phi i64 [ %15, %58 ], [ %83, %298 ]
  %82 = add nsw i64 %80, -1
  %83 = add i64 %81, 1
  %84 = mul nsw i64 %81, %59
  %85 = add nsw i64 %84, %36
  br i1 %60, label %97, label %86
86:
  %87 = icmp slt i64 %81, 0
  %88 = select i1 %87, i64 %20, i64 0
  %89 = getelementptr i64, ptr %19, i64 %81
  %90 = getelementptr i64, ptr %89, i64 %88
  %91 = load i64, ptr %90, align 8
  %92 = icmp slt i64 %81, -1
  %93 = select i1 %92, i64 %20, i64 0
  %94 = getelementptr i8, ptr %89, i64 8
  %95 = getelementptr i64, ptr %94, i64 %93
  %96 = load i64, ptr %95, align 8
  br label %97
97:
  %98 = phi i64 [ %96, %86 ], [ 1, %79 ]
  %99 = phi i64 [ %91, %86 ], [ 0, %79 ]
  %100 = sub i64 %98, %99
  %101 = icmp slt i64 %100, 1
  br i1 %101, label %298, label %102
102:
  %103 = icmp slt i64 %81, 0
  %104 = select i1 %103, i64 %18, i64 0
  %105 = getelementptr i64, ptr %17, i64 %81
  %106 = getelementptr i64, ptr %105, i64 %104
  br label %305
107:
  br i1 %60, label %131, label %108
108:
  %109 = icmp slt i64 %309, 0
  %110 = select i1 %109, i64 %22, i64 0
  %111 = getelementptr i32, ptr %21, i64 %309
  %112 = getelementptr i32, ptr %111, i64 %110
  %113 = load i32, ptr %112, align 4
  %114 = add nsw i64 %309, 16
  %115 = tail call i64 @llvm.smin.i64(i64 %61, i64 %114)
  %116 = sext i32 %113 to i64
  %117 = mul nsw i64 %59, %116
  %118 = add nsw i64 %117, %36
  %119 = icmp slt i64 %115, 0
  %120 = select i1 %119, i64 %22, i64 0
  %121 = getelementptr i32, ptr %21, i64 %115
  %122 = getelementptr i32, ptr %121, i64 %120
  %123 = load i32, ptr %122, align 4
  %124 = sext i32 %123 to i64
  %125 = mul nsw i64 %59, %124
  %126 = add nsw i64 %125, %36
  %127 = inttoptr i64 %126 to ptr
  tail call void @llvm.prefetch.p0(ptr %127, i32 0, i32 3, i32 1)
  br i1 %62, label %131, label %128
128:
  %129 = mul nsw i64 %63, %309
  %130 = add nsw i64 %129, %23
  br label %131
131:
  %132 = phi i64 [ %130, %128 ], [ %118, %108 ], [ %307, %107 ]
  br i1 %64, label %184, label %133
133:
  %134 = phi i64 [ 0, %131 ], [ %207, %184 ]
  %135 = and i64 %134, %65
  %136 = icmp slt i64 %135, 0
  %137 = select i1 %136, i64 %10, i64 0
  %138 = add i64 %137, %135
  %139 = mul i64 %138, %11
  %140 = getelementptr i64, ptr %9, i64 %139
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, %134
  br i1 %142, label %143, label %147
143:
  %144 = getelementptr i8, ptr %140, i64 8
  %145 = load i64, ptr %144, align 8
  %146 = icmp ne i64 %145, 0
  br label %147
147:
  %148 = phi i1 [ %146, %143 ], [ false, %133 ]
  br i1 %64, label %149, label %164
149:
  %150 = getelementptr i8, ptr %140, i64 16
  %151 = getelementptr i8, ptr %140, i64 8
  br label %209
152:
  %153 = shl i64 %214, 2
  %154 = add i64 %153, %85
  %155 = load i64, ptr %151, align 8
  %156 = add i64 %155, %153
  br label %173
157:
  br i1 %210, label %158, label %181
158:
  %159 = xor i64 %214, -1
  %160 = shl i64 %159, 2
  %161 = add i64 %160, %132
  %162 = load i64, ptr %150, align 8
  %163 = add i64 %162, %160
  br label %173
164:
  %165 = phi i1 [ %148, %147 ], [ %182, %181 ]
  br i1 %165, label %166, label %171
166:
  %167 = getelementptr i8, ptr %140, i64 24
  %168 = load i64, ptr %167, align 8
  %169 = xor i64 %168, -1
  %170 = and i64 %314, %169
  br label %218
171:
  store i64 %134, ptr %140, align 8
  %172 = getelementptr i8, ptr %140, i64 24
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %172, i8 0, i64 16, i1 false)
  br label %218
173:
  %174 = phi i64 [ %163, %158 ], [ %156, %152 ]
  %175 = phi i64 [ %161, %158 ], [ %154, %152 ]
  %176 = inttoptr i64 %175 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = inttoptr i64 %174 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = icmp eq i32 %177, %179
  br label %181
181:
  %182 = phi i1 [ false, %157 ], [ %180, %173 ]
  %183 = icmp eq i64 %215, %8
  br i1 %183, label %164, label %209
184:
  %185 = phi i64 [ %207, %184 ], [ 0, %131 ]
  %186 = phi i64 [ %190, %184 ], [ 0, %131 ]
  %187 = shl i64 %186, 3
  %188 = getelementptr i8, ptr %7, i64 %187
  %189 = load i64, ptr %188, align 8
  %190 = add nuw nsw i64 %186, 1
  %191 = icmp slt i64 %189, 0
  %192 = ashr i64 %189, 63
  %193 = xor i64 %192, %189
  %194 = select i1 %191, i64 %132, i64 %85
  %195 = shl i64 %193, 2
  %196 = add i64 %195, %194
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = zext i32 %198 to i64
  %200 = xor i64 %185, -7046029254386353131
  %201 = xor i64 %199, -2960836687051489901
  %202 = zext i64 %200 to i128
  %203 = zext i64 %201 to i128
  %204 = mul nuw i128 %203, %202
  %205 = lshr i128 %204, 64
  %206 = xor i128 %205, %204
  %207 = trunc i128 %206 to i64
  %208 = icmp eq i64 %190, %8
  br i1 %208, label %133, label %184
209:
  %210 = phi i1 [ %148, %149 ], [ %182, %181 ]
  %211 = phi i64 [ 0, %149 ], [ %215, %181 ]
  %212 = shl i64 %211, 3
  %213 = getelementptr i8, ptr %7, i64 %212
  %214 = load i64, ptr %213, align 8
  %215 = add nuw nsw i64 %211, 1
  %216 = icmp sgt i64 %214, -1
  %217 = select i1 %210, i1 %216, i1 false
  br i1 %217, label %152, label %157
218:
  %219 = phi i64 [ %170, %166 ], [ %314, %171 ]
  %220 = getelementptr i8, ptr %140, i64 8
  store i64 %85, ptr %220, align 8
  %221 = getelementptr i8, ptr %140, i64 16
  store i64 %132, ptr %221, align 8
  %222 = getelementptr i8, ptr %140, i64 24
  %223 = icmp eq i64 %219, 0
  %224 = getelementptr i8, ptr %140, i64 32
  br i1 %223, label %225, label %227
225:
  %226 = load i64, ptr %224, align 8
  br label %293
227:
  %228 = phi i64 [ %231, %285 ], [ %219, %218 ]
  %229 = tail call i64 @llvm.cttz.i64(i64 %228, i1 true)
  %230 = add nsw i64 %228, -1
  %231 = and i64 %230, %228
  br i1 %66, label %235, label %232
232:
  %233 = mul i64 %229, %6
  %234 = getelementptr i64, ptr %4, i64 %233
  br label %316
235:
  store i64 %85, ptr %68, align 8
  store i64 %39, ptr %70, align 8
  br i1 %60, label %267, label %236
236:
  br i1 %71, label %248, label %237
237:
  %238 = phi i64 [ %246, %237 ], [ 4, %236 ]
  %239 = phi i64 [ %238, %237 ], [ 0, %236 ]
  %240 = shl nsw i64 %239, 3
  %241 = add nsw i64 %240, %132
  %242 = add nsw i64 %240, %39
  %243 = inttoptr i64 %241 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = inttoptr i64 %242 to ptr
  store <4 x i64> %244, ptr %245, align 8
  %246 = add nuw nsw i64 %238, 4
  %247 = icmp sgt i64 %246, %30
  br i1 %247, label %248, label %237
248:
  %249 = phi i64 [ 0, %236 ], [ %238, %237 ]
  br i1 %73, label %258, label %250
250:
  %251 = shl nsw i64 %249, 3
  %252 = add nsw i64 %251, %132
  %253 = add nsw i64 %251, %39
  %254 = inttoptr i64 %252 to ptr
  %255 = load <2 x i64>, ptr %254, align 8
  %256 = inttoptr i64 %253 to ptr
  store <2 x i64> %255, ptr %256, align 8
  %257 = or disjoint i64 %249, 2
  br label %258
258:
  %259 = phi i64 [ %257, %250 ], [ %249, %248 ]
  br i1 %75, label %267, label %260
260:
  %261 = shl i64 %259, 3
  %262 = add i64 %261, %132
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = add i64 %261, %39
  %266 = inttoptr i64 %265 to ptr
  store i64 %264, ptr %266, align 8
  br label %267
267:
  br i1 %76, label %281, label %268
268:
  %269 = load i64, ptr %78, align 8
  %270 = inttoptr i64 %269 to ptr
  %271 = tail call i64 %270(i64 %0, i64 %1)
  %272 = and i64 %271, -257
  %273 = icmp eq i64 %272, 2
  br i1 %273, label %278, label %274
274:
  %275 = load i64, ptr %41, align 8
  %276 = icmp eq i64 %275, 8
  br i1 %276, label %278, label %277
277:
  store i64 2, ptr %41, align 8
  br label %278
278:
  %279 = icmp eq i64 %271, 258
  %280 = zext i1 %279 to i64
  br label %281
281:
  %282 = phi i64 [ %280, %278 ], [ 1, %267 ]
  %283 = load i64, ptr %41, align 8
  %284 = icmp eq i64 %283, 0
  br i1 %284, label %285, label %327
285:
  %286 = load i64, ptr %222, align 8
  %287 = shl nuw i64 1, %229
  %288 = or i64 %286, %287
  store i64 %288, ptr %222, align 8
  %289 = load i64, ptr %224, align 8
  %290 = shl nuw i64 %282, %229
  %291 = or i64 %289, %290
  store i64 %291, ptr %224, align 8
  %292 = icmp eq i64 %231, 0
  br i1 %292, label %293, label %227
293:
  %294 = phi i64 [ %226, %225 ], [ %291, %285 ]
  %295 = and i64 %294, %312
  %296 = or i64 %295, %306
  %297 = icmp sgt i64 %308, 1
  br i1 %297, label %305, label %298
298:
  %299 = phi i64 [ 0, %97 ], [ %306, %305 ], [ %296, %293 ]
  %300 = icmp slt i64 %81, 0
  %301 = select i1 %300, i64 %18, i64 0
  %302 = getelementptr i64, ptr %17, i64 %81
  %303 = getelementptr i64, ptr %302, i64 %301
  store i64 %299, ptr %303, align 8
  %304 = icmp sgt i64 %80, 1
  br i1 %304, label %79, label %327
305:
  %306 = phi i64 [ 0, %102 ], [ %296, %293 ]
  %307 = phi i64 [ %85, %102 ], [ %132, %293 ]
  %308 = phi i64 [ %100, %102 ], [ %310, %293 ]
  %309 = phi i64 [ %99, %102 ], [ %311, %293 ]
  %310 = add nsw i64 %308, -1
  %311 = add i64 %309, 1
  %312 = load i64, ptr %106, align 8
  %313 = xor i64 %306, -1
  %314 = and i64 %312, %313
  %315 = icmp eq i64 %314, 0
  br i1 %315, label %298, label %107
316:
  %317 = phi i64 [ 0, %232 ], [ %318, %316 ]
  %318 = add nuw nsw i64 %317, 1
  %319 = getelementptr i64, ptr %2, i64 %317
  %320 = load i64, ptr %319, align 8
  %321 = getelementptr i64, ptr %234, i64 %317
  %322 = load i64, ptr %321, align 8
  %323 = shl i64 %320, 3
  %324 = add i64 %323, %0
  %325 = inttoptr i64 %324 to ptr
  store i64 %322, ptr %325, align 8
  %326 = icmp eq i64 %3, %318
  br i1 %326, label %235, label %316
327:
  %328 = phi i64 [ %16, %24 ], [ %81, %281 ], [ %16, %298 ]
  ret i64 %328
}
define noundef i64 @spread_masks(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9) nounwind {
  %11 = icmp sgt i64 %5, 0
  br i1 %11, label %17, label %112
12:
  %13 = phi i64 [ %19, %44 ], [ %67, %66 ]
  %14 = icmp slt i64 %27, %5
  %15 = icmp slt i64 %25, %13
  %16 = select i1 %14, i1 true, i1 %15
  br i1 %16, label %17, label %112
17:
  %18 = phi i1 [ %14, %12 ], [ true, %10 ]
  %19 = phi i64 [ %13, %12 ], [ 0, %10 ]
  %20 = phi i64 [ %25, %12 ], [ 0, %10 ]
  %21 = phi i64 [ %27, %12 ], [ 0, %10 ]
  br i1 %18, label %22, label %69
22:
  %23 = add nsw i64 %21, 1
  br label %24
24:
  %25 = phi i64 [ %20, %22 ], [ %82, %69 ]
  %26 = phi i64 [ %21, %22 ], [ %81, %69 ]
  %27 = phi i64 [ %23, %22 ], [ %21, %69 ]
  %28 = icmp slt i64 %26, 0
  %29 = select i1 %28, i64 %5, i64 0
  %30 = getelementptr i64, ptr %4, i64 %26
  %31 = getelementptr i64, ptr %30, i64 %29
  %32 = load i64, ptr %31, align 8
  %33 = select i1 %28, i64 %1, i64 0
  %34 = getelementptr i64, ptr %0, i64 %26
  %35 = getelementptr i64, ptr %34, i64 %33
  %36 = load i64, ptr %35, align 8
  %37 = icmp eq i64 %32, 0
  br i1 %37, label %44, label %38
38:
  %39 = icmp slt i64 %26, -1
  %40 = select i1 %39, i64 %1, i64 0
  %41 = getelementptr i8, ptr %34, i64 8
  %42 = getelementptr i64, ptr %41, i64 %40
  %43 = load i64, ptr %42, align 8
  br label %44
44:
  %45 = phi i64 [ %43, %38 ], [ 0, %24 ]
  %46 = sub i64 %45, %36
  %47 = icmp slt i64 %46, 1
  br i1 %47, label %12, label %87
48:
  %49 = icmp slt i32 %97, 0
  %50 = select i1 %49, i64 %5, i64 0
  %51 = getelementptr i64, ptr %4, i64 %50
  %52 = getelementptr i64, ptr %51, i64 %98
  %53 = load i64, ptr %52, align 8
  %54 = or i64 %53, %32
  store i64 %54, ptr %52, align 8
  %55 = icmp sgt i64 %27, %98
  br i1 %55, label %56, label %66
56:
  %57 = xor i64 %53, -1
  %58 = and i64 %32, %57
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %66, label %60
60:
  %61 = select i1 %49, i64 %9, i64 0
  %62 = getelementptr i8, ptr %8, i64 %61
  %63 = getelementptr i8, ptr %62, i64 %98
  %64 = load i8, ptr %63, align 1
  %65 = icmp eq i8 %64, 0
  br i1 %65, label %100, label %66
66:
  %67 = phi i64 [ %88, %87 ], [ %88, %56 ], [ %111, %100 ], [ %88, %48 ], [ %88, %60 ]
  %68 = icmp samesign ugt i64 %89, 1
  br i1 %68, label %87, label %12
69:
  %70 = srem i64 %20, %5
  %71 = xor i64 %70, %5
  %72 = icmp slt i64 %71, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = add i64 %73, %70
  %75 = freeze i64 %74
  %76 = icmp slt i64 %75, 0
  %77 = select i1 %76, i64 %7, i64 0
  %78 = getelementptr i32, ptr %6, i64 %75
  %79 = getelementptr i32, ptr %78, i64 %77
  %80 = load i32, ptr %79, align 4
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %20, 1
  %83 = icmp slt i32 %80, 0
  %84 = select i1 %83, i64 %9, i64 0
  %85 = getelementptr i8, ptr %8, i64 %84
  %86 = getelementptr i8, ptr %85, i64 %81
  store i8 0, ptr %86, align 1
  br label %24
87:
  %88 = phi i64 [ %67, %66 ], [ %19, %44 ]
  %89 = phi i64 [ %91, %66 ], [ %46, %44 ]
  %90 = phi i64 [ %92, %66 ], [ %36, %44 ]
  %91 = add nsw i64 %89, -1
  %92 = add i64 %90, 1
  %93 = icmp slt i64 %90, 0
  %94 = select i1 %93, i64 %3, i64 0
  %95 = getelementptr i32, ptr %2, i64 %90
  %96 = getelementptr i32, ptr %95, i64 %94
  %97 = load i32, ptr %96, align 4
  %98 = sext i32 %97 to i64
  %99 = icmp sgt i64 %5, %98
  br i1 %99, label %48, label %66
100:
  store i8 1, ptr %63, align 1
  %101 = srem i64 %88, %5
  %102 = xor i64 %101, %5
  %103 = icmp slt i64 %102, 0
  %104 = select i1 %103, i64 %5, i64 0
  %105 = add i64 %104, %101
  %106 = freeze i64 %105
  %107 = icmp slt i64 %106, 0
  %108 = select i1 %107, i64 %7, i64 0
  %109 = getelementptr i32, ptr %6, i64 %106
  %110 = getelementptr i32, ptr %109, i64 %108
  store i32 %97, ptr %110, align 4
  %111 = add nsw i64 %88, 1
  br label %66
112:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
