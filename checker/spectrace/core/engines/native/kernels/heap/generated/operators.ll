; made from 836cfe8000501ba9fc1186abaa739c4a2240c07373da42d7a183377628d21242
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@1 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@2 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @find_position_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %53
34:
  %35 = add nuw nsw i64 %22, 8
  %36 = icmp samesign ult i64 %35, %15
  br i1 %36, label %21, label %53
37:
  %38 = phi i64 [ -1, %52 ], [ %56, %53 ], [ %43, %45 ]
  store i64 %38, ptr %0, align 8
  ret void
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @count_smaller_1(ptr %5, i64 %1, i64 %11, i64 %15, i64 %3)
  %43 = load i64, ptr %5, align 8
  store i64 %42, ptr %41, align 8
  %44 = icmp slt i64 %43, %15
  br i1 %44, label %45, label %52
45:
  %46 = shl i64 %43, 2
  %47 = add i64 %46, %11
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = zext i32 %49 to i64
  %51 = icmp eq i64 %3, %50
  br i1 %51, label %37, label %52
52:
  br label %37
53:
  %54 = phi i64 [ %33, %30 ], [ %35, %34 ]
  %55 = icmp slt i64 %54, %15
  %56 = select i1 %55, i64 %54, i64 -1
  br label %37
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @count_smaller_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = icmp eq i64 %3, 0
  br i1 %6, label %653, label %7
7:
  %8 = add i64 %1, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %1, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = shl i64 %4, 32
  %13 = add nsw i64 %1, 35652096
  br label %14
14:
  %15 = phi i64 [ %3, %7 ], [ %650, %647 ]
  %16 = phi i64 [ 0, %7 ], [ %651, %647 ]
  %17 = add nsw i64 %15, %16
  %18 = ashr i64 %17, 1
  %19 = shl i64 %18, 2
  %20 = add i64 %19, %2
  %21 = inttoptr i64 %20 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = zext i32 %22 to i64
  %24 = or i64 %4, %23
  %25 = and i64 %24, 3
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %320, label %27
27:
  %28 = icmp eq i64 %4, %23
  br i1 %28, label %317, label %29
29:
  %30 = phi i64 [ %250, %245 ], [ %4, %27 ]
  %31 = phi i64 [ %253, %245 ], [ %23, %27 ]
  %32 = and i64 %31, 1
  %33 = and i64 %32, %30
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %41, label %35
35:
  %36 = shl nuw i64 %31, 32
  %37 = ashr i64 %36, 33
  %38 = shl i64 %30, 32
  %39 = ashr i64 %38, 33
  %40 = sub nsw i64 %37, %39
  br label %317
41:
  %42 = icmp ne i64 %32, 0
  %43 = and i64 %31, 255
  %44 = icmp eq i64 %43, 10
  %45 = or i1 %42, %44
  %46 = and i64 %31, 2
  %47 = icmp eq i64 %46, 0
  %48 = and i64 %31, 4
  %49 = select i1 %47, i64 %48, i64 %43
  %50 = select i1 %45, i64 1, i64 %49
  %51 = and i64 %30, 1
  %52 = icmp ne i64 %51, 0
  %53 = and i64 %30, 255
  %54 = icmp eq i64 %53, 10
  %55 = or i1 %52, %54
  %56 = and i64 %30, 2
  %57 = icmp eq i64 %56, 0
  %58 = and i64 %30, 4
  %59 = select i1 %57, i64 %58, i64 %53
  %60 = select i1 %55, i64 1, i64 %59
  %61 = icmp ne i64 %50, %60
  %62 = icmp eq i64 %50, 1
  %63 = or i1 %62, %61
  br i1 %63, label %64, label %112
64:
  %65 = icmp eq i64 %50, %60
  %66 = icmp eq i64 %50, 14
  %67 = or i1 %66, %65
  %68 = icmp eq i64 %60, 14
  %69 = or i1 %68, %67
  br i1 %69, label %73, label %70
70:
  %71 = load i64, ptr %9, align 8
  %72 = or i64 %71, 1
  store i64 %72, ptr %9, align 8
  br label %73
73:
  br i1 %62, label %79, label %74
74:
  %75 = icmp samesign ult i64 %50, 7
  br i1 %75, label %76, label %79
76:
  %77 = getelementptr inbounds nuw i64, ptr @1, i64 %50
  %78 = load i64, ptr %77, align 8
  br label %79
79:
  %80 = phi i64 [ %78, %76 ], [ 2, %73 ], [ 0, %74 ]
  %81 = icmp eq i64 %60, 1
  br i1 %81, label %260, label %255
82:
  br i1 %62, label %88, label %83
83:
  %84 = icmp samesign ult i64 %50, 7
  br i1 %84, label %85, label %88
85:
  %86 = getelementptr inbounds nuw i64, ptr @1, i64 %50
  %87 = load i64, ptr %86, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %85 ], [ 2, %82 ], [ 0, %83 ]
  br i1 %81, label %268, label %263
90:
  br i1 %62, label %109, label %112
91:
  %92 = shl nuw i64 %31, 32
  %93 = ashr i64 %92, 33
  br label %110
94:
  %95 = load i64, ptr %11, align 8
  %96 = add i64 %95, 200
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = lshr i64 %31, 8
  %100 = xor i64 %99, -1
  %101 = shl nsw i64 %100, 3
  %102 = add i64 %98, %101
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add nsw i64 %104, 40
  %106 = inttoptr i64 %105 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = sext i32 %107 to i64
  br label %110
109:
  br i1 %42, label %91, label %94
110:
  %111 = phi i64 [ %93, %91 ], [ %108, %94 ]
  br i1 %52, label %271, label %274
112:
  br i1 %47, label %115, label %113
113:
  %114 = sub nsw i64 %31, %30
  br label %317
115:
  %116 = icmp eq i64 %50, 4
  %117 = load i64, ptr %11, align 8
  %118 = shl nuw nsw i64 %31, 1
  br i1 %116, label %121, label %119
119:
  %120 = shl nsw i64 %30, 1
  br label %215
121:
  %122 = add i64 %117, 4
  %123 = add i64 %122, %118
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = shl nsw i64 %30, 1
  %127 = add i64 %122, %126
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = icmp eq i32 %125, %129
  br i1 %130, label %215, label %131
131:
  %132 = add nsw i64 %117, %118
  %133 = add i64 %132, 4
  %134 = inttoptr i64 %133 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = zext i32 %135 to i64
  %137 = shl nuw nsw i64 %136, 1
  %138 = add nsw i64 %137, %117
  %139 = add i64 %138, 4
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = add nsw i64 %117, %126
  %143 = add i64 %142, 4
  %144 = inttoptr i64 %143 to ptr
  %145 = load i32, ptr %144, align 4
  %146 = zext i32 %145 to i64
  %147 = shl nuw nsw i64 %146, 1
  %148 = add nsw i64 %147, %117
  %149 = add i64 %148, 4
  %150 = inttoptr i64 %149 to ptr
  %151 = load i32, ptr %150, align 4
  %152 = icmp eq i32 %151, 6
  %153 = icmp eq i32 %141, 6
  %154 = and i1 %153, %152
  br i1 %154, label %215, label %155
155:
  %156 = inttoptr i64 %148 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = icmp ult i32 %157, 2
  br i1 %158, label %183, label %159
159:
  %160 = and i64 %31, 5
  %161 = icmp eq i64 %160, 4
  br i1 %161, label %162, label %176
162:
  %163 = inttoptr i64 %132 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = and i32 %164, 1
  %166 = icmp eq i32 %165, 0
  br i1 %166, label %176, label %167
167:
  %168 = xor i32 %164, %157
  %169 = icmp ult i32 %168, 2
  br i1 %169, label %170, label %183
170:
  %171 = add nsw i64 %148, 8
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %211, label %183
176:
  %177 = add nsw i64 %138, 8
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = and i32 %179, 255
  %181 = icmp ne i32 %180, 6
  %182 = or i1 %181, %152
  br i1 %182, label %183, label %211
183:
  %184 = inttoptr i64 %138 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = icmp ult i32 %185, 2
  br i1 %186, label %215, label %187
187:
  %188 = and i64 %30, 7
  %189 = icmp eq i64 %188, 4
  br i1 %189, label %190, label %204
190:
  %191 = inttoptr i64 %142 to ptr
  %192 = load i32, ptr %191, align 4
  %193 = and i32 %192, 1
  %194 = icmp eq i32 %193, 0
  br i1 %194, label %204, label %195
195:
  %196 = xor i32 %192, %185
  %197 = icmp ult i32 %196, 2
  br i1 %197, label %198, label %215
198:
  %199 = add nsw i64 %138, 8
  %200 = inttoptr i64 %199 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = and i32 %201, 1
  %203 = icmp eq i32 %202, 0
  br i1 %203, label %211, label %215
204:
  %205 = add nsw i64 %148, 8
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = and i32 %207, 255
  %209 = icmp ne i32 %208, 6
  %210 = or i1 %209, %153
  br i1 %210, label %215, label %211
211:
  %212 = load i64, ptr %9, align 8
  %213 = or i64 %212, 1
  store i64 %213, ptr %9, align 8
  %214 = load i64, ptr %11, align 8
  br label %215
215:
  %216 = phi i64 [ %120, %119 ], [ %126, %204 ], [ %126, %183 ], [ %126, %195 ], [ %126, %131 ], [ %126, %198 ], [ %126, %211 ], [ %126, %121 ]
  %217 = phi i64 [ %117, %119 ], [ %117, %204 ], [ %117, %183 ], [ %117, %195 ], [ %117, %131 ], [ %117, %198 ], [ %214, %211 ], [ %117, %121 ]
  %218 = phi i1 [ false, %119 ], [ true, %204 ], [ true, %183 ], [ true, %195 ], [ true, %131 ], [ true, %198 ], [ true, %211 ], [ false, %121 ]
  %219 = add nsw i64 %217, %118
  %220 = inttoptr i64 %219 to ptr
  %221 = load i32, ptr %220, align 4
  %222 = lshr i32 %221, 1
  %223 = zext nneg i32 %222 to i64
  %224 = add nsw i64 %217, %216
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = lshr i32 %226, 1
  %228 = icmp eq i32 %222, %227
  br i1 %228, label %232, label %229
229:
  %230 = zext nneg i32 %227 to i64
  %231 = sub nsw i64 %223, %230
  br label %317
232:
  br i1 %218, label %233, label %236
233:
  %234 = add i64 %219, 4
  %235 = add i64 %224, 4
  br label %245
236:
  %237 = add nsw i64 %219, 8
  %238 = add nsw i64 %224, 8
  br label %295
239:
  %240 = sub nsw i64 %31, %30
  br label %317
241:
  %242 = shl i64 %315, 2
  %243 = add i64 %242, %237
  %244 = add i64 %242, %238
  br label %245
245:
  %246 = phi i64 [ %234, %233 ], [ %243, %241 ]
  %247 = phi i64 [ %235, %233 ], [ %244, %241 ]
  %248 = inttoptr i64 %247 to ptr
  %249 = load i32, ptr %248, align 4
  %250 = zext i32 %249 to i64
  %251 = inttoptr i64 %246 to ptr
  %252 = load i32, ptr %251, align 4
  %253 = zext i32 %252 to i64
  %254 = icmp eq i32 %252, %249
  br i1 %254, label %317, label %29
255:
  %256 = icmp samesign ult i64 %60, 7
  br i1 %256, label %257, label %260
257:
  %258 = getelementptr inbounds nuw i64, ptr @1, i64 %60
  %259 = load i64, ptr %258, align 8
  br label %260
260:
  %261 = phi i64 [ %259, %257 ], [ 2, %79 ], [ 0, %255 ]
  %262 = icmp eq i64 %80, %261
  br i1 %262, label %90, label %82
263:
  %264 = icmp samesign ult i64 %60, 7
  br i1 %264, label %265, label %268
265:
  %266 = getelementptr inbounds nuw i64, ptr @0, i64 %60
  %267 = load i64, ptr %266, align 8
  br label %268
268:
  %269 = phi i64 [ %267, %265 ], [ -2, %88 ], [ 0, %263 ]
  %270 = add nsw i64 %269, %89
  br label %317
271:
  %272 = shl i64 %30, 32
  %273 = ashr i64 %272, 33
  br label %292
274:
  %275 = ashr i64 %30, 32
  %276 = icmp eq i64 %275, 0
  br i1 %276, label %277, label %292
277:
  %278 = load i64, ptr %11, align 8
  %279 = add i64 %278, 200
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = lshr i64 %30, 8
  %283 = xor i64 %282, -1
  %284 = shl nsw i64 %283, 3
  %285 = add i64 %281, %284
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = add nsw i64 %287, 40
  %289 = inttoptr i64 %288 to ptr
  %290 = load i32, ptr %289, align 4
  %291 = sext i32 %290 to i64
  br label %292
292:
  %293 = phi i64 [ %273, %271 ], [ %291, %277 ], [ %275, %274 ]
  %294 = sub nsw i64 %111, %293
  br label %317
295:
  %296 = phi i64 [ 0, %236 ], [ %312, %311 ]
  %297 = shl nsw i64 %296, 2
  %298 = add nsw i64 %297, %237
  %299 = add nsw i64 %297, %238
  %300 = inttoptr i64 %298 to ptr
  %301 = load <8 x i32>, ptr %300, align 4
  %302 = inttoptr i64 %299 to ptr
  %303 = load <8 x i32>, ptr %302, align 4
  %304 = icmp ne <8 x i32> %301, %303
  %305 = bitcast <8 x i1> %304 to i8
  %306 = icmp eq i8 %305, 0
  br i1 %306, label %311, label %307
307:
  %308 = tail call i8 @llvm.cttz.i8(i8 %305, i1 true)
  %309 = zext nneg i8 %308 to i64
  %310 = or disjoint i64 %296, %309
  br label %314
311:
  %312 = add nuw nsw i64 %296, 8
  %313 = icmp samesign ult i64 %312, %223
  br i1 %313, label %295, label %314
314:
  %315 = phi i64 [ %310, %307 ], [ %312, %311 ]
  %316 = icmp slt i64 %315, %223
  br i1 %316, label %241, label %239
317:
  %318 = phi i64 [ %40, %35 ], [ %270, %268 ], [ %294, %292 ], [ %114, %113 ], [ %231, %229 ], [ %240, %239 ], [ 0, %27 ], [ 0, %245 ]
  %319 = icmp sgt i64 %318, -1
  br label %647
320:
  %321 = or disjoint i64 %12, %23
  %322 = xor i64 %321, -7046029254386353131
  %323 = zext i64 %322 to i128
  %324 = mul nuw i128 %323, 15485907386658061761
  %325 = lshr i128 %324, 64
  %326 = xor i128 %325, %324
  %327 = trunc i128 %326 to i64
  %328 = and i64 %327, 262128
  %329 = add nsw i64 %13, %328
  %330 = add i64 %329, 8
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = inttoptr i64 %329 to ptr
  %334 = load i64, ptr %333, align 8
  %335 = and i64 %332, 4294967295
  %336 = icmp ne i64 %334, %321
  %337 = icmp ne i64 %335, 82
  %338 = or i1 %336, %337
  %339 = lshr i64 %332, 32
  %340 = icmp eq i64 %339, 0
  %341 = or i1 %340, %338
  br i1 %341, label %342, label %644
342:
  %343 = icmp eq i64 %4, %23
  br i1 %343, label %637, label %344
344:
  %345 = phi i64 [ %565, %560 ], [ %23, %342 ]
  %346 = phi i64 [ %568, %560 ], [ %4, %342 ]
  %347 = and i64 %346, 1
  %348 = and i64 %347, %345
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %356, label %350
350:
  %351 = shl nuw i64 %345, 32
  %352 = ashr i64 %351, 33
  %353 = shl i64 %346, 32
  %354 = ashr i64 %353, 33
  %355 = sub nsw i64 %352, %354
  br label %632
356:
  %357 = and i64 %345, 1
  %358 = icmp ne i64 %357, 0
  %359 = and i64 %345, 255
  %360 = icmp eq i64 %359, 10
  %361 = or i1 %358, %360
  %362 = and i64 %345, 2
  %363 = icmp eq i64 %362, 0
  %364 = and i64 %345, 4
  %365 = select i1 %363, i64 %364, i64 %359
  %366 = select i1 %361, i64 1, i64 %365
  %367 = icmp ne i64 %347, 0
  %368 = and i64 %346, 255
  %369 = icmp eq i64 %368, 10
  %370 = or i1 %367, %369
  %371 = and i64 %346, 2
  %372 = icmp eq i64 %371, 0
  %373 = and i64 %346, 4
  %374 = select i1 %372, i64 %373, i64 %368
  %375 = select i1 %370, i64 1, i64 %374
  %376 = icmp ne i64 %366, %375
  %377 = icmp eq i64 %366, 1
  %378 = or i1 %376, %377
  br i1 %378, label %379, label %427
379:
  %380 = icmp eq i64 %366, %375
  %381 = icmp eq i64 %366, 14
  %382 = or i1 %380, %381
  %383 = icmp eq i64 %375, 14
  %384 = or i1 %383, %382
  br i1 %384, label %388, label %385
385:
  %386 = load i64, ptr %9, align 8
  %387 = or i64 %386, 1
  store i64 %387, ptr %9, align 8
  br label %388
388:
  br i1 %377, label %394, label %389
389:
  %390 = icmp samesign ult i64 %366, 7
  br i1 %390, label %391, label %394
391:
  %392 = getelementptr inbounds nuw i64, ptr @1, i64 %366
  %393 = load i64, ptr %392, align 8
  br label %394
394:
  %395 = phi i64 [ %393, %391 ], [ 2, %388 ], [ 0, %389 ]
  %396 = icmp eq i64 %375, 1
  br i1 %396, label %575, label %570
397:
  br i1 %377, label %403, label %398
398:
  %399 = icmp samesign ult i64 %366, 7
  br i1 %399, label %400, label %403
400:
  %401 = getelementptr inbounds nuw i64, ptr @1, i64 %366
  %402 = load i64, ptr %401, align 8
  br label %403
403:
  %404 = phi i64 [ %402, %400 ], [ 2, %397 ], [ 0, %398 ]
  br i1 %396, label %583, label %578
405:
  br i1 %377, label %424, label %427
406:
  %407 = shl nuw i64 %345, 32
  %408 = ashr i64 %407, 33
  br label %425
409:
  %410 = load i64, ptr %11, align 8
  %411 = add i64 %410, 200
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = lshr i64 %345, 8
  %415 = xor i64 %414, -1
  %416 = shl nsw i64 %415, 3
  %417 = add i64 %413, %416
  %418 = inttoptr i64 %417 to ptr
  %419 = load i64, ptr %418, align 8
  %420 = add nsw i64 %419, 40
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = sext i32 %422 to i64
  br label %425
424:
  br i1 %358, label %406, label %409
425:
  %426 = phi i64 [ %408, %406 ], [ %423, %409 ]
  br i1 %367, label %586, label %589
427:
  br i1 %363, label %430, label %428
428:
  %429 = sub nsw i64 %345, %346
  br label %632
430:
  %431 = icmp eq i64 %366, 4
  %432 = load i64, ptr %11, align 8
  %433 = shl nuw nsw i64 %345, 1
  br i1 %431, label %436, label %434
434:
  %435 = shl nsw i64 %346, 1
  br label %530
436:
  %437 = add i64 %432, 4
  %438 = add i64 %437, %433
  %439 = inttoptr i64 %438 to ptr
  %440 = load i32, ptr %439, align 4
  %441 = shl nsw i64 %346, 1
  %442 = add i64 %437, %441
  %443 = inttoptr i64 %442 to ptr
  %444 = load i32, ptr %443, align 4
  %445 = icmp eq i32 %440, %444
  br i1 %445, label %530, label %446
446:
  %447 = add nsw i64 %432, %433
  %448 = add i64 %447, 4
  %449 = inttoptr i64 %448 to ptr
  %450 = load i32, ptr %449, align 4
  %451 = zext i32 %450 to i64
  %452 = shl nuw nsw i64 %451, 1
  %453 = add nsw i64 %452, %432
  %454 = add i64 %453, 4
  %455 = inttoptr i64 %454 to ptr
  %456 = load i32, ptr %455, align 4
  %457 = add nsw i64 %432, %441
  %458 = add i64 %457, 4
  %459 = inttoptr i64 %458 to ptr
  %460 = load i32, ptr %459, align 4
  %461 = zext i32 %460 to i64
  %462 = shl nuw nsw i64 %461, 1
  %463 = add nsw i64 %462, %432
  %464 = add i64 %463, 4
  %465 = inttoptr i64 %464 to ptr
  %466 = load i32, ptr %465, align 4
  %467 = icmp eq i32 %466, 6
  %468 = icmp eq i32 %456, 6
  %469 = and i1 %468, %467
  br i1 %469, label %530, label %470
470:
  %471 = inttoptr i64 %463 to ptr
  %472 = load i32, ptr %471, align 4
  %473 = icmp ult i32 %472, 2
  br i1 %473, label %498, label %474
474:
  %475 = and i64 %345, 5
  %476 = icmp eq i64 %475, 4
  br i1 %476, label %477, label %491
477:
  %478 = inttoptr i64 %447 to ptr
  %479 = load i32, ptr %478, align 4
  %480 = and i32 %479, 1
  %481 = icmp eq i32 %480, 0
  br i1 %481, label %491, label %482
482:
  %483 = xor i32 %479, %472
  %484 = icmp ult i32 %483, 2
  br i1 %484, label %485, label %498
485:
  %486 = add nsw i64 %463, 8
  %487 = inttoptr i64 %486 to ptr
  %488 = load i32, ptr %487, align 4
  %489 = and i32 %488, 1
  %490 = icmp eq i32 %489, 0
  br i1 %490, label %526, label %498
491:
  %492 = add nsw i64 %453, 8
  %493 = inttoptr i64 %492 to ptr
  %494 = load i32, ptr %493, align 4
  %495 = and i32 %494, 255
  %496 = icmp ne i32 %495, 6
  %497 = or i1 %496, %467
  br i1 %497, label %498, label %526
498:
  %499 = inttoptr i64 %453 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = icmp ult i32 %500, 2
  br i1 %501, label %530, label %502
502:
  %503 = and i64 %346, 7
  %504 = icmp eq i64 %503, 4
  br i1 %504, label %505, label %519
505:
  %506 = inttoptr i64 %457 to ptr
  %507 = load i32, ptr %506, align 4
  %508 = and i32 %507, 1
  %509 = icmp eq i32 %508, 0
  br i1 %509, label %519, label %510
510:
  %511 = xor i32 %507, %500
  %512 = icmp ult i32 %511, 2
  br i1 %512, label %513, label %530
513:
  %514 = add nsw i64 %453, 8
  %515 = inttoptr i64 %514 to ptr
  %516 = load i32, ptr %515, align 4
  %517 = and i32 %516, 1
  %518 = icmp eq i32 %517, 0
  br i1 %518, label %526, label %530
519:
  %520 = add nsw i64 %463, 8
  %521 = inttoptr i64 %520 to ptr
  %522 = load i32, ptr %521, align 4
  %523 = and i32 %522, 255
  %524 = icmp ne i32 %523, 6
  %525 = or i1 %524, %468
  br i1 %525, label %530, label %526
526:
  %527 = load i64, ptr %9, align 8
  %528 = or i64 %527, 1
  store i64 %528, ptr %9, align 8
  %529 = load i64, ptr %11, align 8
  br label %530
530:
  %531 = phi i64 [ %435, %434 ], [ %441, %519 ], [ %441, %498 ], [ %441, %510 ], [ %441, %446 ], [ %441, %513 ], [ %441, %526 ], [ %441, %436 ]
  %532 = phi i64 [ %432, %434 ], [ %432, %519 ], [ %432, %498 ], [ %432, %510 ], [ %432, %446 ], [ %432, %513 ], [ %529, %526 ], [ %432, %436 ]
  %533 = phi i1 [ false, %434 ], [ true, %519 ], [ true, %498 ], [ true, %510 ], [ true, %446 ], [ true, %513 ], [ true, %526 ], [ false, %436 ]
  %534 = add nsw i64 %532, %433
  %535 = inttoptr i64 %534 to ptr
  %536 = load i32, ptr %535, align 4
  %537 = lshr i32 %536, 1
  %538 = zext nneg i32 %537 to i64
  %539 = add nsw i64 %532, %531
  %540 = inttoptr i64 %539 to ptr
  %541 = load i32, ptr %540, align 4
  %542 = lshr i32 %541, 1
  %543 = icmp eq i32 %537, %542
  br i1 %543, label %547, label %544
544:
  %545 = zext nneg i32 %542 to i64
  %546 = sub nsw i64 %538, %545
  br label %632
547:
  br i1 %533, label %548, label %551
548:
  %549 = add i64 %534, 4
  %550 = add i64 %539, 4
  br label %560
551:
  %552 = add nsw i64 %534, 8
  %553 = add nsw i64 %539, 8
  br label %610
554:
  %555 = sub nsw i64 %345, %346
  br label %632
556:
  %557 = shl i64 %630, 2
  %558 = add i64 %557, %552
  %559 = add i64 %557, %553
  br label %560
560:
  %561 = phi i64 [ %550, %548 ], [ %559, %556 ]
  %562 = phi i64 [ %549, %548 ], [ %558, %556 ]
  %563 = inttoptr i64 %562 to ptr
  %564 = load i32, ptr %563, align 4
  %565 = zext i32 %564 to i64
  %566 = inttoptr i64 %561 to ptr
  %567 = load i32, ptr %566, align 4
  %568 = zext i32 %567 to i64
  %569 = icmp eq i32 %564, %567
  br i1 %569, label %637, label %344
570:
  %571 = icmp samesign ult i64 %375, 7
  br i1 %571, label %572, label %575
572:
  %573 = getelementptr inbounds nuw i64, ptr @1, i64 %375
  %574 = load i64, ptr %573, align 8
  br label %575
575:
  %576 = phi i64 [ %574, %572 ], [ 2, %394 ], [ 0, %570 ]
  %577 = icmp eq i64 %395, %576
  br i1 %577, label %405, label %397
578:
  %579 = icmp samesign ult i64 %375, 7
  br i1 %579, label %580, label %583
580:
  %581 = getelementptr inbounds nuw i64, ptr @0, i64 %375
  %582 = load i64, ptr %581, align 8
  br label %583
583:
  %584 = phi i64 [ %582, %580 ], [ -2, %403 ], [ 0, %578 ]
  %585 = add nsw i64 %584, %404
  br label %632
586:
  %587 = shl i64 %346, 32
  %588 = ashr i64 %587, 33
  br label %607
589:
  %590 = ashr i64 %346, 32
  %591 = icmp eq i64 %590, 0
  br i1 %591, label %592, label %607
592:
  %593 = load i64, ptr %11, align 8
  %594 = add i64 %593, 200
  %595 = inttoptr i64 %594 to ptr
  %596 = load i64, ptr %595, align 8
  %597 = lshr i64 %346, 8
  %598 = xor i64 %597, -1
  %599 = shl nsw i64 %598, 3
  %600 = add i64 %596, %599
  %601 = inttoptr i64 %600 to ptr
  %602 = load i64, ptr %601, align 8
  %603 = add nsw i64 %602, 40
  %604 = inttoptr i64 %603 to ptr
  %605 = load i32, ptr %604, align 4
  %606 = sext i32 %605 to i64
  br label %607
607:
  %608 = phi i64 [ %588, %586 ], [ %606, %592 ], [ %590, %589 ]
  %609 = sub nsw i64 %426, %608
  br label %632
610:
  %611 = phi i64 [ 0, %551 ], [ %627, %626 ]
  %612 = shl nsw i64 %611, 2
  %613 = add nsw i64 %612, %552
  %614 = add nsw i64 %612, %553
  %615 = inttoptr i64 %613 to ptr
  %616 = load <8 x i32>, ptr %615, align 4
  %617 = inttoptr i64 %614 to ptr
  %618 = load <8 x i32>, ptr %617, align 4
  %619 = icmp ne <8 x i32> %616, %618
  %620 = bitcast <8 x i1> %619 to i8
  %621 = icmp eq i8 %620, 0
  br i1 %621, label %626, label %622
622:
  %623 = tail call i8 @llvm.cttz.i8(i8 %620, i1 true)
  %624 = zext nneg i8 %623 to i64
  %625 = or disjoint i64 %611, %624
  br label %629
626:
  %627 = add nuw nsw i64 %611, 8
  %628 = icmp samesign ult i64 %627, %538
  br i1 %628, label %610, label %629
629:
  %630 = phi i64 [ %625, %622 ], [ %627, %626 ]
  %631 = icmp slt i64 %630, %538
  br i1 %631, label %556, label %554
632:
  %633 = phi i64 [ %355, %350 ], [ %585, %583 ], [ %609, %607 ], [ %429, %428 ], [ %546, %544 ], [ %555, %554 ]
  %634 = freeze i64 %633
  %635 = icmp slt i64 %634, 0
  %636 = select i1 %635, i64 258, i64 2
  br label %637
637:
  %638 = phi i64 [ %636, %632 ], [ 2, %342 ], [ 2, %560 ]
  %639 = load i64, ptr %9, align 8
  %640 = icmp eq i64 %639, 0
  br i1 %640, label %641, label %644
641:
  store i64 %321, ptr %333, align 8
  %642 = shl nuw nsw i64 %638, 32
  %643 = or disjoint i64 %642, 82
  store i64 %643, ptr %331, align 8
  br label %644
644:
  %645 = phi i64 [ %339, %320 ], [ %638, %641 ], [ %638, %637 ]
  %646 = icmp ne i64 %645, 258
  br label %647
647:
  %648 = phi i1 [ %646, %644 ], [ %319, %317 ]
  %649 = add nsw i64 %18, 1
  %650 = select i1 %648, i64 %18, i64 %15
  %651 = select i1 %648, i64 %16, i64 %649
  %652 = icmp slt i64 %651, %650
  br i1 %652, label %14, label %653
653:
  %654 = phi i64 [ 0, %5 ], [ %651, %647 ]
  store i64 %654, ptr %0, align 8
  ret void
}
define i64 @search(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl nsw i64 %1, 1
  %9 = add nsw i64 %7, %8
  %10 = add nsw i64 %9, 8
  %11 = inttoptr i64 %9 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = lshr i32 %12, 1
  %14 = zext nneg i32 %13 to i64
  %15 = icmp ult i32 %12, 258
  br i1 %15, label %16, label %36
16:
  %17 = trunc i64 %2 to i32
  %18 = insertelement <8 x i32> poison, i32 %17, i64 0
  %19 = shufflevector <8 x i32> %18, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %20
20:
  %21 = phi i64 [ %34, %33 ], [ 0, %16 ]
  %22 = shl nsw i64 %21, 2
  %23 = add nsw i64 %22, %10
  %24 = inttoptr i64 %23 to ptr
  %25 = load <8 x i32>, ptr %24, align 4
  %26 = icmp eq <8 x i32> %25, %19
  %27 = bitcast <8 x i1> %26 to i8
  %28 = icmp eq i8 %27, 0
  br i1 %28, label %33, label %29
29:
  %30 = tail call i8 @llvm.cttz.i8(i8 %27, i1 true)
  %31 = zext nneg i8 %30 to i64
  %32 = or disjoint i64 %21, %31
  br label %50
33:
  %34 = add nuw nsw i64 %21, 8
  %35 = icmp samesign ult i64 %34, %14
  br i1 %35, label %20, label %50
36:
  %37 = add i64 %0, 40
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @count_smaller_1(ptr %4, i64 %0, i64 %10, i64 %14, i64 %2)
  %40 = load i64, ptr %4, align 8
  store i64 %39, ptr %38, align 8
  %41 = icmp slt i64 %40, %14
  br i1 %41, label %42, label %49
42:
  %43 = shl i64 %40, 2
  %44 = add i64 %43, %10
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = icmp eq i64 %2, %47
  br i1 %48, label %54, label %49
49:
  br label %54
50:
  %51 = phi i64 [ %32, %29 ], [ %34, %33 ]
  %52 = icmp slt i64 %51, %14
  %53 = select i1 %52, i64 %51, i64 -1
  br label %54
54:
  %55 = phi i64 [ -1, %49 ], [ %53, %50 ], [ %40, %42 ]
  ret i64 %55
}
define noundef i64 @check_pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp eq i64 %1, %2
  br i1 %4, label %224, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  br label %10
10:
  %11 = phi i64 [ %2, %5 ], [ %188, %183 ]
  %12 = phi i64 [ %1, %5 ], [ %191, %183 ]
  %13 = and i64 %12, 1
  %14 = and i64 %13, %11
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %224
16:
  %17 = icmp ne i64 %13, 0
  %18 = and i64 %12, 255
  %19 = icmp eq i64 %18, 10
  %20 = or i1 %17, %19
  %21 = and i64 %12, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %12, 4
  %24 = select i1 %22, i64 %23, i64 %18
  %25 = select i1 %20, i64 1, i64 %24
  %26 = and i64 %11, 1
  %27 = icmp ne i64 %26, 0
  %28 = and i64 %11, 255
  %29 = icmp eq i64 %28, 10
  %30 = or i1 %27, %29
  %31 = and i64 %11, 2
  %32 = icmp eq i64 %31, 0
  %33 = and i64 %11, 4
  %34 = select i1 %32, i64 %33, i64 %28
  %35 = select i1 %30, i64 1, i64 %34
  %36 = icmp ne i64 %25, %35
  %37 = icmp eq i64 %25, 1
  %38 = or i1 %37, %36
  br i1 %38, label %39, label %57
39:
  %40 = icmp eq i64 %25, %35
  %41 = icmp eq i64 %25, 14
  %42 = or i1 %41, %40
  %43 = icmp eq i64 %35, 14
  %44 = or i1 %43, %42
  br i1 %44, label %48, label %45
45:
  %46 = load i64, ptr %7, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %7, align 8
  br label %48
48:
  br i1 %37, label %54, label %49
49:
  %50 = icmp samesign ult i64 %25, 7
  br i1 %50, label %51, label %54
51:
  %52 = getelementptr inbounds nuw i64, ptr @1, i64 %25
  %53 = load i64, ptr %52, align 8
  br label %54
54:
  %55 = phi i64 [ %53, %51 ], [ 2, %48 ], [ 0, %49 ]
  %56 = icmp samesign ult i64 %35, 7
  br i1 %56, label %193, label %196
57:
  br i1 %22, label %58, label %224
58:
  %59 = icmp eq i64 %25, 4
  %60 = load i64, ptr %9, align 8
  %61 = shl nsw i64 %12, 1
  br i1 %59, label %64, label %62
62:
  %63 = shl nsw i64 %11, 1
  br label %158
64:
  %65 = add i64 %60, 4
  %66 = add i64 %65, %61
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = shl nsw i64 %11, 1
  %70 = add i64 %65, %69
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = icmp eq i32 %68, %72
  br i1 %73, label %158, label %74
74:
  %75 = add nsw i64 %60, %61
  %76 = add i64 %75, 4
  %77 = inttoptr i64 %76 to ptr
  %78 = load i32, ptr %77, align 4
  %79 = zext i32 %78 to i64
  %80 = shl nuw nsw i64 %79, 1
  %81 = add nsw i64 %80, %60
  %82 = add i64 %81, 4
  %83 = inttoptr i64 %82 to ptr
  %84 = load i32, ptr %83, align 4
  %85 = add nsw i64 %60, %69
  %86 = add i64 %85, 4
  %87 = inttoptr i64 %86 to ptr
  %88 = load i32, ptr %87, align 4
  %89 = zext i32 %88 to i64
  %90 = shl nuw nsw i64 %89, 1
  %91 = add nsw i64 %90, %60
  %92 = add i64 %91, 4
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = icmp eq i32 %94, 6
  %96 = icmp eq i32 %84, 6
  %97 = and i1 %96, %95
  br i1 %97, label %158, label %98
98:
  %99 = inttoptr i64 %91 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = icmp ult i32 %100, 2
  br i1 %101, label %126, label %102
102:
  %103 = and i64 %12, 5
  %104 = icmp eq i64 %103, 4
  br i1 %104, label %105, label %119
105:
  %106 = inttoptr i64 %75 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = and i32 %107, 1
  %109 = icmp eq i32 %108, 0
  br i1 %109, label %119, label %110
110:
  %111 = xor i32 %107, %100
  %112 = icmp ult i32 %111, 2
  br i1 %112, label %113, label %126
113:
  %114 = add nsw i64 %91, 8
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = and i32 %116, 1
  %118 = icmp eq i32 %117, 0
  br i1 %118, label %154, label %126
119:
  %120 = add nsw i64 %81, 8
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = and i32 %122, 255
  %124 = icmp ne i32 %123, 6
  %125 = or i1 %95, %124
  br i1 %125, label %126, label %154
126:
  %127 = inttoptr i64 %81 to ptr
  %128 = load i32, ptr %127, align 4
  %129 = icmp ult i32 %128, 2
  br i1 %129, label %158, label %130
130:
  %131 = and i64 %11, 7
  %132 = icmp eq i64 %131, 4
  br i1 %132, label %133, label %147
133:
  %134 = inttoptr i64 %85 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = and i32 %135, 1
  %137 = icmp eq i32 %136, 0
  br i1 %137, label %147, label %138
138:
  %139 = xor i32 %135, %128
  %140 = icmp ult i32 %139, 2
  br i1 %140, label %141, label %158
141:
  %142 = add nsw i64 %81, 8
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = and i32 %144, 1
  %146 = icmp eq i32 %145, 0
  br i1 %146, label %154, label %158
147:
  %148 = add nsw i64 %91, 8
  %149 = inttoptr i64 %148 to ptr
  %150 = load i32, ptr %149, align 4
  %151 = and i32 %150, 255
  %152 = icmp ne i32 %151, 6
  %153 = or i1 %96, %152
  br i1 %153, label %158, label %154
154:
  %155 = load i64, ptr %7, align 8
  %156 = or i64 %155, 1
  store i64 %156, ptr %7, align 8
  %157 = load i64, ptr %9, align 8
  br label %158
158:
  %159 = phi i64 [ %63, %62 ], [ %69, %147 ], [ %69, %126 ], [ %69, %138 ], [ %69, %74 ], [ %69, %141 ], [ %69, %154 ], [ %69, %64 ]
  %160 = phi i64 [ %60, %62 ], [ %60, %147 ], [ %60, %126 ], [ %60, %138 ], [ %60, %74 ], [ %60, %141 ], [ %157, %154 ], [ %60, %64 ]
  %161 = phi i1 [ false, %62 ], [ true, %147 ], [ true, %126 ], [ true, %138 ], [ true, %74 ], [ true, %141 ], [ true, %154 ], [ false, %64 ]
  %162 = add nsw i64 %160, %61
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = lshr i32 %164, 1
  %166 = zext nneg i32 %165 to i64
  %167 = add nsw i64 %160, %159
  %168 = inttoptr i64 %167 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = lshr i32 %169, 1
  %171 = icmp eq i32 %165, %170
  br i1 %171, label %172, label %224
172:
  br i1 %161, label %173, label %176
173:
  %174 = add i64 %162, 4
  %175 = add i64 %167, 4
  br label %183
176:
  %177 = add nsw i64 %162, 8
  %178 = add nsw i64 %167, 8
  br label %202
179:
  %180 = shl i64 %222, 2
  %181 = add i64 %180, %177
  %182 = add i64 %180, %178
  br label %183
183:
  %184 = phi i64 [ %174, %173 ], [ %181, %179 ]
  %185 = phi i64 [ %175, %173 ], [ %182, %179 ]
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = zext i32 %187 to i64
  %189 = inttoptr i64 %184 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = zext i32 %190 to i64
  %192 = icmp eq i32 %190, %187
  br i1 %192, label %224, label %10
193:
  %194 = getelementptr inbounds nuw i64, ptr @2, i64 %35
  %195 = load i64, ptr %194, align 8
  br label %196
196:
  %197 = phi i64 [ 0, %54 ], [ %195, %193 ]
  %198 = icmp eq i64 %55, %197
  %199 = xor i1 %37, true
  %200 = and i1 %198, %199
  %201 = and i1 %22, %200
  br i1 %201, label %58, label %224
202:
  %203 = phi i64 [ 0, %176 ], [ %219, %218 ]
  %204 = shl nsw i64 %203, 2
  %205 = add nsw i64 %204, %177
  %206 = add nsw i64 %204, %178
  %207 = inttoptr i64 %205 to ptr
  %208 = load <8 x i32>, ptr %207, align 4
  %209 = inttoptr i64 %206 to ptr
  %210 = load <8 x i32>, ptr %209, align 4
  %211 = icmp ne <8 x i32> %208, %210
  %212 = bitcast <8 x i1> %211 to i8
  %213 = icmp eq i8 %212, 0
  br i1 %213, label %218, label %214
214:
  %215 = tail call i8 @llvm.cttz.i8(i8 %212, i1 true)
  %216 = zext nneg i8 %215 to i64
  %217 = or disjoint i64 %203, %216
  br label %221
218:
  %219 = add nuw nsw i64 %203, 8
  %220 = icmp samesign ult i64 %219, %166
  br i1 %220, label %202, label %221
221:
  %222 = phi i64 [ %217, %214 ], [ %219, %218 ]
  %223 = icmp slt i64 %222, %166
  br i1 %223, label %179, label %224
224:
  ret i64 0
}
define noundef i64 @check_absent(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = shl nsw i64 %1, 1
  %8 = load i64, ptr %6, align 8
  %9 = add nsw i64 %8, %7
  %10 = add nsw i64 %9, 8
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = zext i32 %12 to i64
  %14 = and i64 %13, 3
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %250
16:
  %17 = shl nsw i64 %2, 1
  %18 = add nsw i64 %8, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = lshr i32 %20, 1
  %22 = shl nuw nsw i64 %13, 1
  %23 = add nsw i64 %22, %8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = lshr i32 %25, 1
  %27 = icmp samesign ult i32 %21, %26
  br i1 %27, label %28, label %250
28:
  %29 = icmp eq i64 %2, %13
  br i1 %29, label %946, label %30
30:
  %31 = add i64 %0, 40
  %32 = inttoptr i64 %31 to ptr
  br label %33
33:
  %34 = phi i64 [ %8, %30 ], [ %184, %207 ]
  %35 = phi i64 [ %2, %30 ], [ %212, %207 ]
  %36 = phi i64 [ %13, %30 ], [ %215, %207 ]
  %37 = and i64 %36, 1
  %38 = and i64 %37, %35
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %40, label %946
40:
  %41 = icmp ne i64 %37, 0
  %42 = and i64 %36, 255
  %43 = icmp eq i64 %42, 10
  %44 = or i1 %41, %43
  %45 = and i64 %36, 2
  %46 = icmp eq i64 %45, 0
  %47 = and i64 %36, 4
  %48 = select i1 %46, i64 %47, i64 %42
  %49 = select i1 %44, i64 1, i64 %48
  %50 = and i64 %35, 1
  %51 = icmp ne i64 %50, 0
  %52 = and i64 %35, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %35, 2
  %56 = icmp eq i64 %55, 0
  %57 = and i64 %35, 4
  %58 = select i1 %56, i64 %57, i64 %52
  %59 = select i1 %54, i64 1, i64 %58
  %60 = icmp ne i64 %49, %59
  %61 = icmp eq i64 %49, 1
  %62 = or i1 %61, %60
  br i1 %62, label %63, label %81
63:
  %64 = icmp eq i64 %49, %59
  %65 = icmp eq i64 %49, 14
  %66 = or i1 %65, %64
  %67 = icmp eq i64 %59, 14
  %68 = or i1 %67, %66
  br i1 %68, label %72, label %69
69:
  %70 = load i64, ptr %32, align 8
  %71 = or i64 %70, 1
  store i64 %71, ptr %32, align 8
  br label %72
72:
  br i1 %61, label %78, label %73
73:
  %74 = icmp samesign ult i64 %49, 7
  br i1 %74, label %75, label %78
75:
  %76 = getelementptr inbounds nuw i64, ptr @1, i64 %49
  %77 = load i64, ptr %76, align 8
  br label %78
78:
  %79 = phi i64 [ %77, %75 ], [ 2, %72 ], [ 0, %73 ]
  %80 = icmp samesign ult i64 %59, 7
  br i1 %80, label %217, label %220
81:
  br i1 %46, label %82, label %946
82:
  %83 = phi i64 [ %227, %226 ], [ %34, %81 ]
  %84 = icmp eq i64 %49, 4
  %85 = shl nuw nsw i64 %36, 1
  br i1 %84, label %88, label %86
86:
  %87 = shl nsw i64 %35, 1
  br label %182
88:
  %89 = add i64 %83, 4
  %90 = add i64 %89, %85
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = shl nsw i64 %35, 1
  %94 = add i64 %89, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = icmp eq i32 %92, %96
  br i1 %97, label %182, label %98
98:
  %99 = add nsw i64 %83, %85
  %100 = add i64 %99, 4
  %101 = inttoptr i64 %100 to ptr
  %102 = load i32, ptr %101, align 4
  %103 = zext i32 %102 to i64
  %104 = shl nuw nsw i64 %103, 1
  %105 = add nsw i64 %104, %83
  %106 = add i64 %105, 4
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = add nsw i64 %83, %93
  %110 = add i64 %109, 4
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = zext i32 %112 to i64
  %114 = shl nuw nsw i64 %113, 1
  %115 = add nsw i64 %114, %83
  %116 = add i64 %115, 4
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = icmp eq i32 %118, 6
  %120 = icmp eq i32 %108, 6
  %121 = and i1 %120, %119
  br i1 %121, label %182, label %122
122:
  %123 = inttoptr i64 %115 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = icmp ult i32 %124, 2
  br i1 %125, label %150, label %126
126:
  %127 = and i64 %36, 5
  %128 = icmp eq i64 %127, 4
  br i1 %128, label %129, label %143
129:
  %130 = inttoptr i64 %99 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = and i32 %131, 1
  %133 = icmp eq i32 %132, 0
  br i1 %133, label %143, label %134
134:
  %135 = xor i32 %131, %124
  %136 = icmp ult i32 %135, 2
  br i1 %136, label %137, label %150
137:
  %138 = add nsw i64 %115, 8
  %139 = inttoptr i64 %138 to ptr
  %140 = load i32, ptr %139, align 4
  %141 = and i32 %140, 1
  %142 = icmp eq i32 %141, 0
  br i1 %142, label %178, label %150
143:
  %144 = add nsw i64 %105, 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = and i32 %146, 255
  %148 = icmp ne i32 %147, 6
  %149 = or i1 %119, %148
  br i1 %149, label %150, label %178
150:
  %151 = inttoptr i64 %105 to ptr
  %152 = load i32, ptr %151, align 4
  %153 = icmp ult i32 %152, 2
  br i1 %153, label %182, label %154
154:
  %155 = and i64 %35, 7
  %156 = icmp eq i64 %155, 4
  br i1 %156, label %157, label %171
157:
  %158 = inttoptr i64 %109 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = and i32 %159, 1
  %161 = icmp eq i32 %160, 0
  br i1 %161, label %171, label %162
162:
  %163 = xor i32 %159, %152
  %164 = icmp ult i32 %163, 2
  br i1 %164, label %165, label %182
165:
  %166 = add nsw i64 %105, 8
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = and i32 %168, 1
  %170 = icmp eq i32 %169, 0
  br i1 %170, label %178, label %182
171:
  %172 = add nsw i64 %115, 8
  %173 = inttoptr i64 %172 to ptr
  %174 = load i32, ptr %173, align 4
  %175 = and i32 %174, 255
  %176 = icmp ne i32 %175, 6
  %177 = or i1 %120, %176
  br i1 %177, label %182, label %178
178:
  %179 = load i64, ptr %32, align 8
  %180 = or i64 %179, 1
  store i64 %180, ptr %32, align 8
  %181 = load i64, ptr %6, align 8
  br label %182
182:
  %183 = phi i64 [ %87, %86 ], [ %93, %171 ], [ %93, %150 ], [ %93, %162 ], [ %93, %98 ], [ %93, %165 ], [ %93, %178 ], [ %93, %88 ]
  %184 = phi i64 [ %83, %86 ], [ %83, %171 ], [ %83, %150 ], [ %83, %162 ], [ %83, %98 ], [ %83, %165 ], [ %181, %178 ], [ %83, %88 ]
  %185 = phi i1 [ false, %86 ], [ true, %171 ], [ true, %150 ], [ true, %162 ], [ true, %98 ], [ true, %165 ], [ true, %178 ], [ false, %88 ]
  %186 = add nsw i64 %184, %85
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = lshr i32 %188, 1
  %190 = zext nneg i32 %189 to i64
  %191 = add nsw i64 %184, %183
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = lshr i32 %193, 1
  %195 = icmp eq i32 %189, %194
  br i1 %195, label %196, label %946
196:
  br i1 %185, label %197, label %200
197:
  %198 = add i64 %186, 4
  %199 = add i64 %191, 4
  br label %207
200:
  %201 = add nsw i64 %186, 8
  %202 = add nsw i64 %191, 8
  br label %228
203:
  %204 = shl i64 %248, 2
  %205 = add i64 %204, %201
  %206 = add i64 %204, %202
  br label %207
207:
  %208 = phi i64 [ %198, %197 ], [ %205, %203 ]
  %209 = phi i64 [ %199, %197 ], [ %206, %203 ]
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = zext i32 %211 to i64
  %213 = inttoptr i64 %208 to ptr
  %214 = load i32, ptr %213, align 4
  %215 = zext i32 %214 to i64
  %216 = icmp eq i32 %214, %211
  br i1 %216, label %946, label %33
217:
  %218 = getelementptr inbounds nuw i64, ptr @2, i64 %59
  %219 = load i64, ptr %218, align 8
  br label %220
220:
  %221 = phi i64 [ 0, %78 ], [ %219, %217 ]
  %222 = icmp eq i64 %79, %221
  %223 = xor i1 %61, true
  %224 = and i1 %222, %223
  %225 = and i1 %46, %224
  br i1 %225, label %226, label %946
226:
  %227 = load i64, ptr %6, align 8
  br label %82
228:
  %229 = phi i64 [ 0, %200 ], [ %245, %244 ]
  %230 = shl nsw i64 %229, 2
  %231 = add nsw i64 %230, %201
  %232 = add nsw i64 %230, %202
  %233 = inttoptr i64 %231 to ptr
  %234 = load <8 x i32>, ptr %233, align 4
  %235 = inttoptr i64 %232 to ptr
  %236 = load <8 x i32>, ptr %235, align 4
  %237 = icmp ne <8 x i32> %234, %236
  %238 = bitcast <8 x i1> %237 to i8
  %239 = icmp eq i8 %238, 0
  br i1 %239, label %244, label %240
240:
  %241 = tail call i8 @llvm.cttz.i8(i8 %238, i1 true)
  %242 = zext nneg i8 %241 to i64
  %243 = or disjoint i64 %229, %242
  br label %247
244:
  %245 = add nuw nsw i64 %229, 8
  %246 = icmp samesign ult i64 %245, %190
  br i1 %246, label %228, label %247
247:
  %248 = phi i64 [ %243, %240 ], [ %245, %244 ]
  %249 = icmp slt i64 %248, %190
  br i1 %249, label %203, label %946
250:
  %251 = add i64 %9, 4
  %252 = inttoptr i64 %251 to ptr
  %253 = load i32, ptr %252, align 4
  %254 = zext i32 %253 to i64
  %255 = and i64 %2, 1
  %256 = icmp ne i64 %255, 0
  %257 = and i64 %2, 255
  %258 = icmp eq i64 %257, 10
  %259 = or i1 %256, %258
  %260 = and i64 %2, 2
  %261 = icmp eq i64 %260, 0
  %262 = and i64 %2, 4
  %263 = select i1 %261, i64 %262, i64 %257
  %264 = select i1 %259, i64 1, i64 %263
  %265 = icmp eq i64 %264, %254
  %266 = icmp eq i32 %253, 14
  %267 = or i1 %266, %265
  %268 = icmp eq i64 %264, 14
  %269 = or i1 %268, %267
  br i1 %269, label %275, label %270
270:
  %271 = add i64 %0, 40
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = or i64 %273, 1
  store i64 %274, ptr %272, align 8
  br label %946
275:
  %276 = and i64 %2, 3
  %277 = icmp eq i64 %276, 0
  br i1 %277, label %278, label %946
278:
  %279 = inttoptr i64 %9 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = icmp ult i32 %280, 2
  br i1 %281, label %946, label %282
282:
  %283 = lshr i32 %280, 1
  %284 = zext nneg i32 %283 to i64
  %285 = icmp ugt i32 %280, 257
  br i1 %285, label %942, label %286
286:
  %287 = icmp eq i64 %262, 0
  %288 = shl nsw i64 %2, 1
  br i1 %287, label %296, label %289
289:
  %290 = or disjoint i64 %288, 4
  %291 = add i64 %290, %8
  %292 = inttoptr i64 %291 to ptr
  %293 = load i32, ptr %292, align 4
  %294 = zext i32 %293 to i64
  %295 = xor i64 %294, -7046029254386353131
  br label %296
296:
  %297 = phi i64 [ %295, %289 ], [ -7046029254386353131, %286 ]
  %298 = add nsw i64 %8, %288
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = icmp ult i32 %300, 2
  br i1 %301, label %318, label %302
302:
  %303 = add nsw i64 %298, 8
  %304 = inttoptr i64 %303 to ptr
  %305 = load i32, ptr %304, align 4
  %306 = zext i32 %305 to i64
  %307 = and i32 %305, 1
  %308 = icmp ne i32 %307, 0
  %309 = and i64 %306, 255
  %310 = icmp eq i64 %309, 10
  %311 = or i1 %308, %310
  %312 = and i32 %305, 2
  %313 = icmp eq i32 %312, 0
  %314 = and i64 %306, 4
  %315 = select i1 %313, i64 %314, i64 %309
  %316 = xor i64 %315, -2960836687051489901
  %317 = select i1 %311, i64 -2960836687051489902, i64 %316
  br label %318
318:
  %319 = phi i64 [ %317, %302 ], [ -2960836687051489901, %296 ]
  %320 = zext i64 %297 to i128
  %321 = zext i64 %319 to i128
  %322 = mul nuw i128 %321, %320
  %323 = lshr i128 %322, 64
  %324 = xor i128 %323, %322
  %325 = trunc i128 %324 to i64
  %326 = and i64 %325, 15
  %327 = add nsw i64 %0, 36348416
  %328 = shl nuw nsw i64 %326, 12
  %329 = add nsw i64 %327, %328
  %330 = add i64 %329, 4092
  %331 = inttoptr i64 %330 to ptr
  %332 = load i32, ptr %331, align 4
  %333 = icmp eq i32 %332, 512
  br i1 %333, label %942, label %334
334:
  %335 = add i64 %0, 40
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %339, label %942
339:
  %340 = shl nuw nsw i64 %326, 32
  %341 = or i64 %340, %1
  %342 = xor i64 %341, -7046029254386353131
  %343 = zext i64 %342 to i128
  %344 = mul nuw i128 %343, 15485907386658061765
  %345 = lshr i128 %344, 64
  %346 = xor i128 %345, %344
  %347 = trunc i128 %346 to i64
  %348 = add nsw i64 %0, 35914240
  %349 = and i64 %347, 32752
  %350 = add nsw i64 %348, %349
  %351 = add i64 %350, 8
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = inttoptr i64 %350 to ptr
  %355 = load i64, ptr %354, align 8
  %356 = and i64 %353, 4294967295
  %357 = icmp ne i64 %355, %341
  %358 = icmp ne i64 %356, 86
  %359 = or i1 %357, %358
  %360 = icmp ult i64 %353, 4294967296
  %361 = or i1 %360, %359
  br i1 %361, label %362, label %368
362:
  %363 = add i64 %7, 8
  br label %651
364:
  %365 = load i64, ptr %336, align 8
  %366 = icmp eq i64 %365, 0
  br i1 %366, label %367, label %368
367:
  store i64 %341, ptr %354, align 8
  store i64 1108101562454, ptr %352, align 8
  br label %368
368:
  %369 = xor i64 %2, -7046029254386353131
  %370 = zext i64 %369 to i128
  %371 = mul nuw i128 %370, 15485907386658061715
  %372 = lshr i128 %371, 64
  %373 = xor i128 %372, %371
  %374 = trunc i128 %373 to i64
  %375 = and i64 %374, 4294967295
  %376 = mul nuw nsw i64 %375, 1023
  %377 = lshr i64 %376, 32
  %378 = shl nuw nsw i64 %377, 2
  %379 = add i64 %329, %378
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = zext i32 %381 to i64
  %383 = icmp eq i64 %2, %382
  br i1 %383, label %946, label %384
384:
  %385 = icmp eq i32 %381, 0
  br i1 %385, label %388, label %640
386:
  %387 = icmp eq i32 %648, 0
  br i1 %387, label %388, label %640
388:
  %389 = phi ptr [ %380, %384 ], [ %647, %386 ]
  %390 = load i32, ptr %331, align 4
  %391 = icmp ult i32 %390, 511
  br label %636
392:
  %393 = shl i64 %638, 2
  %394 = add i64 %393, %329
  %395 = inttoptr i64 %394 to ptr
  %396 = load i32, ptr %395, align 4
  %397 = icmp eq i32 %396, 0
  br i1 %397, label %627, label %398
398:
  %399 = load i64, ptr %336, align 8
  store i64 0, ptr %336, align 8
  %400 = zext i32 %396 to i64
  %401 = icmp eq i64 %2, %400
  br i1 %401, label %624, label %402
402:
  %403 = phi i64 [ %552, %575 ], [ 0, %398 ]
  %404 = phi i64 [ %583, %575 ], [ %400, %398 ]
  %405 = phi i64 [ %582, %575 ], [ %2, %398 ]
  %406 = and i64 %405, 1
  %407 = and i64 %406, %404
  %408 = icmp eq i64 %407, 0
  br i1 %408, label %409, label %616
409:
  %410 = and i64 %404, 1
  %411 = icmp ne i64 %410, 0
  %412 = and i64 %404, 255
  %413 = icmp eq i64 %412, 10
  %414 = or i1 %411, %413
  %415 = and i64 %404, 2
  %416 = icmp eq i64 %415, 0
  %417 = and i64 %404, 4
  %418 = select i1 %416, i64 %417, i64 %412
  %419 = select i1 %414, i64 1, i64 %418
  %420 = icmp ne i64 %406, 0
  %421 = and i64 %405, 255
  %422 = icmp eq i64 %421, 10
  %423 = or i1 %420, %422
  %424 = and i64 %405, 2
  %425 = icmp eq i64 %424, 0
  %426 = and i64 %405, 4
  %427 = select i1 %425, i64 %426, i64 %421
  %428 = select i1 %423, i64 1, i64 %427
  %429 = icmp ne i64 %419, %428
  %430 = icmp eq i64 %419, 1
  %431 = or i1 %430, %429
  br i1 %431, label %432, label %449
432:
  %433 = icmp eq i64 %419, %428
  %434 = icmp eq i64 %419, 14
  %435 = or i1 %434, %433
  %436 = icmp eq i64 %428, 14
  %437 = or i1 %436, %435
  br i1 %437, label %439, label %438
438:
  store i64 1, ptr %336, align 8
  br label %439
439:
  %440 = phi i64 [ %403, %432 ], [ 1, %438 ]
  br i1 %430, label %446, label %441
441:
  %442 = icmp samesign ult i64 %419, 7
  br i1 %442, label %443, label %446
443:
  %444 = getelementptr inbounds nuw i64, ptr @1, i64 %419
  %445 = load i64, ptr %444, align 8
  br label %446
446:
  %447 = phi i64 [ %445, %443 ], [ 2, %439 ], [ 0, %441 ]
  %448 = icmp samesign ult i64 %428, 7
  br i1 %448, label %585, label %588
449:
  br i1 %416, label %450, label %616
450:
  %451 = phi i64 [ %440, %588 ], [ %403, %449 ]
  %452 = icmp eq i64 %419, 4
  %453 = load i64, ptr %6, align 8
  %454 = shl nuw nsw i64 %404, 1
  br i1 %452, label %457, label %455
455:
  %456 = shl nsw i64 %405, 1
  br label %549
457:
  %458 = add i64 %453, 4
  %459 = add i64 %458, %454
  %460 = inttoptr i64 %459 to ptr
  %461 = load i32, ptr %460, align 4
  %462 = shl nsw i64 %405, 1
  %463 = add i64 %458, %462
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = icmp eq i32 %461, %465
  br i1 %466, label %549, label %467
467:
  %468 = add nsw i64 %453, %454
  %469 = add i64 %468, 4
  %470 = inttoptr i64 %469 to ptr
  %471 = load i32, ptr %470, align 4
  %472 = zext i32 %471 to i64
  %473 = shl nuw nsw i64 %472, 1
  %474 = add nsw i64 %473, %453
  %475 = add i64 %474, 4
  %476 = inttoptr i64 %475 to ptr
  %477 = load i32, ptr %476, align 4
  %478 = add nsw i64 %453, %462
  %479 = add i64 %478, 4
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = zext i32 %481 to i64
  %483 = shl nuw nsw i64 %482, 1
  %484 = add nsw i64 %483, %453
  %485 = add i64 %484, 4
  %486 = inttoptr i64 %485 to ptr
  %487 = load i32, ptr %486, align 4
  %488 = icmp eq i32 %487, 6
  %489 = icmp eq i32 %477, 6
  %490 = and i1 %489, %488
  br i1 %490, label %549, label %491
491:
  %492 = inttoptr i64 %484 to ptr
  %493 = load i32, ptr %492, align 4
  %494 = icmp ult i32 %493, 2
  br i1 %494, label %519, label %495
495:
  %496 = and i64 %404, 5
  %497 = icmp eq i64 %496, 4
  br i1 %497, label %498, label %512
498:
  %499 = inttoptr i64 %468 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = and i32 %500, 1
  %502 = icmp eq i32 %501, 0
  br i1 %502, label %512, label %503
503:
  %504 = xor i32 %500, %493
  %505 = icmp ult i32 %504, 2
  br i1 %505, label %506, label %519
506:
  %507 = add nsw i64 %484, 8
  %508 = inttoptr i64 %507 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = and i32 %509, 1
  %511 = icmp eq i32 %510, 0
  br i1 %511, label %547, label %519
512:
  %513 = add nsw i64 %474, 8
  %514 = inttoptr i64 %513 to ptr
  %515 = load i32, ptr %514, align 4
  %516 = and i32 %515, 255
  %517 = icmp ne i32 %516, 6
  %518 = or i1 %488, %517
  br i1 %518, label %519, label %547
519:
  %520 = inttoptr i64 %474 to ptr
  %521 = load i32, ptr %520, align 4
  %522 = icmp ult i32 %521, 2
  br i1 %522, label %549, label %523
523:
  %524 = and i64 %405, 7
  %525 = icmp eq i64 %524, 4
  br i1 %525, label %526, label %540
526:
  %527 = inttoptr i64 %478 to ptr
  %528 = load i32, ptr %527, align 4
  %529 = and i32 %528, 1
  %530 = icmp eq i32 %529, 0
  br i1 %530, label %540, label %531
531:
  %532 = xor i32 %528, %521
  %533 = icmp ult i32 %532, 2
  br i1 %533, label %534, label %549
534:
  %535 = add nsw i64 %474, 8
  %536 = inttoptr i64 %535 to ptr
  %537 = load i32, ptr %536, align 4
  %538 = and i32 %537, 1
  %539 = icmp eq i32 %538, 0
  br i1 %539, label %547, label %549
540:
  %541 = add nsw i64 %484, 8
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = and i32 %543, 255
  %545 = icmp eq i32 %544, 6
  br i1 %545, label %546, label %549
546:
  br i1 %489, label %549, label %547
547:
  store i64 1, ptr %336, align 8
  %548 = load i64, ptr %6, align 8
  br label %549
549:
  %550 = phi i64 [ %456, %455 ], [ %462, %540 ], [ %462, %519 ], [ %462, %531 ], [ %462, %467 ], [ %462, %546 ], [ %462, %547 ], [ %462, %457 ], [ %462, %534 ]
  %551 = phi i64 [ %453, %455 ], [ %453, %540 ], [ %453, %519 ], [ %453, %531 ], [ %453, %467 ], [ %453, %546 ], [ %548, %547 ], [ %453, %457 ], [ %453, %534 ]
  %552 = phi i64 [ %451, %455 ], [ %451, %540 ], [ %451, %519 ], [ %451, %531 ], [ %451, %467 ], [ %451, %546 ], [ 1, %547 ], [ %451, %457 ], [ %451, %534 ]
  %553 = phi i1 [ false, %455 ], [ true, %540 ], [ true, %519 ], [ true, %531 ], [ true, %467 ], [ true, %546 ], [ true, %547 ], [ false, %457 ], [ true, %534 ]
  %554 = add nsw i64 %551, %454
  %555 = inttoptr i64 %554 to ptr
  %556 = load i32, ptr %555, align 4
  %557 = lshr i32 %556, 1
  %558 = zext nneg i32 %557 to i64
  %559 = add nsw i64 %551, %550
  %560 = inttoptr i64 %559 to ptr
  %561 = load i32, ptr %560, align 4
  %562 = lshr i32 %561, 1
  %563 = icmp eq i32 %557, %562
  br i1 %563, label %564, label %616
564:
  br i1 %553, label %565, label %568
565:
  %566 = add i64 %554, 4
  %567 = add i64 %559, 4
  br label %575
568:
  %569 = add nsw i64 %554, 8
  %570 = add nsw i64 %559, 8
  br label %594
571:
  %572 = shl i64 %614, 2
  %573 = add i64 %572, %569
  %574 = add i64 %572, %570
  br label %575
575:
  %576 = phi i64 [ %567, %565 ], [ %574, %571 ]
  %577 = phi i64 [ %566, %565 ], [ %573, %571 ]
  %578 = inttoptr i64 %577 to ptr
  %579 = load i32, ptr %578, align 4
  %580 = inttoptr i64 %576 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = zext i32 %581 to i64
  %583 = zext i32 %579 to i64
  %584 = icmp eq i32 %581, %579
  br i1 %584, label %616, label %402
585:
  %586 = getelementptr inbounds nuw i64, ptr @2, i64 %428
  %587 = load i64, ptr %586, align 8
  br label %588
588:
  %589 = phi i64 [ 0, %446 ], [ %587, %585 ]
  %590 = icmp eq i64 %447, %589
  %591 = xor i1 %430, true
  %592 = and i1 %590, %591
  %593 = and i1 %416, %592
  br i1 %593, label %450, label %616
594:
  %595 = phi i64 [ 0, %568 ], [ %611, %610 ]
  %596 = shl nsw i64 %595, 2
  %597 = add nsw i64 %596, %569
  %598 = add nsw i64 %596, %570
  %599 = inttoptr i64 %597 to ptr
  %600 = load <8 x i32>, ptr %599, align 4
  %601 = inttoptr i64 %598 to ptr
  %602 = load <8 x i32>, ptr %601, align 4
  %603 = icmp ne <8 x i32> %600, %602
  %604 = bitcast <8 x i1> %603 to i8
  %605 = icmp eq i8 %604, 0
  br i1 %605, label %610, label %606
606:
  %607 = tail call i8 @llvm.cttz.i8(i8 %604, i1 true)
  %608 = zext nneg i8 %607 to i64
  %609 = or disjoint i64 %595, %608
  br label %613
610:
  %611 = add nuw nsw i64 %595, 8
  %612 = icmp samesign ult i64 %611, %558
  br i1 %612, label %594, label %613
613:
  %614 = phi i64 [ %609, %606 ], [ %611, %610 ]
  %615 = icmp slt i64 %614, %558
  br i1 %615, label %571, label %616
616:
  %617 = phi i64 [ %440, %588 ], [ %552, %575 ], [ %552, %613 ], [ %552, %549 ], [ %403, %449 ], [ %403, %402 ]
  %618 = icmp eq i64 %617, 0
  br label %624
619:
  %620 = add i32 %390, 1
  %621 = select i1 %625, i32 %620, i32 512
  store i32 %621, ptr %331, align 4
  %622 = trunc i64 %2 to i32
  %623 = select i1 %625, i32 %622, i32 0
  store i32 %623, ptr %389, align 4
  br i1 %625, label %946, label %942
624:
  %625 = phi i1 [ %618, %616 ], [ true, %398 ]
  store i64 %399, ptr %336, align 8
  %626 = icmp eq i64 %639, 1023
  br i1 %626, label %619, label %629
627:
  %628 = icmp eq i64 %639, 1023
  br i1 %628, label %631, label %629
629:
  %630 = phi i1 [ %625, %624 ], [ false, %634 ], [ true, %627 ]
  br label %636
631:
  %632 = add i32 %390, 1
  store i32 %632, ptr %331, align 4
  %633 = trunc i64 %2 to i32
  store i32 %633, ptr %389, align 4
  br label %946
634:
  %635 = icmp eq i64 %639, 1023
  br i1 %635, label %940, label %629
636:
  %637 = phi i1 [ %391, %388 ], [ %630, %629 ]
  %638 = phi i64 [ 0, %388 ], [ %639, %629 ]
  %639 = add nuw nsw i64 %638, 1
  br i1 %637, label %392, label %634
640:
  %641 = phi i64 [ %644, %386 ], [ %377, %384 ]
  %642 = icmp eq i64 %641, 0
  %643 = add nsw i64 %641, -1
  %644 = select i1 %642, i64 1022, i64 %643
  %645 = shl i64 %644, 2
  %646 = add i64 %645, %329
  %647 = inttoptr i64 %646 to ptr
  %648 = load i32, ptr %647, align 4
  %649 = zext i32 %648 to i64
  %650 = icmp eq i64 %2, %649
  br i1 %650, label %946, label %386
651:
  %652 = phi i64 [ 0, %362 ], [ %653, %913 ]
  %653 = add nuw nsw i64 %652, 1
  %654 = shl i64 %652, 2
  %655 = load i64, ptr %6, align 8
  %656 = add i64 %363, %654
  %657 = add i64 %656, %655
  %658 = inttoptr i64 %657 to ptr
  %659 = load i32, ptr %658, align 4
  %660 = zext i32 %659 to i64
  %661 = xor i64 %660, -7046029254386353131
  %662 = zext i64 %661 to i128
  %663 = mul nuw i128 %662, 15485907386658061715
  %664 = lshr i128 %663, 64
  %665 = xor i128 %664, %663
  %666 = trunc i128 %665 to i64
  %667 = and i64 %666, 4294967295
  %668 = mul nuw nsw i64 %667, 1023
  %669 = lshr i64 %668, 32
  %670 = shl nuw nsw i64 %669, 2
  %671 = add i64 %670, %329
  %672 = inttoptr i64 %671 to ptr
  %673 = load i32, ptr %672, align 4
  %674 = icmp eq i32 %673, %659
  br i1 %674, label %913, label %675
675:
  %676 = icmp eq i32 %673, 0
  br i1 %676, label %679, label %930
677:
  %678 = icmp eq i32 %938, 0
  br i1 %678, label %679, label %930
679:
  %680 = phi ptr [ %672, %675 ], [ %937, %677 ]
  %681 = load i32, ptr %331, align 4
  %682 = icmp ult i32 %681, 511
  br label %926
683:
  %684 = shl i64 %928, 2
  %685 = add i64 %684, %329
  %686 = inttoptr i64 %685 to ptr
  %687 = load i32, ptr %686, align 4
  %688 = icmp eq i32 %687, 0
  br i1 %688, label %918, label %689
689:
  %690 = load i64, ptr %336, align 8
  store i64 0, ptr %336, align 8
  %691 = icmp eq i32 %659, %687
  br i1 %691, label %915, label %692
692:
  %693 = phi i64 [ %843, %866 ], [ 0, %689 ]
  %694 = phi i32 [ %870, %866 ], [ %687, %689 ]
  %695 = phi i64 [ %873, %866 ], [ %660, %689 ]
  %696 = zext i32 %694 to i64
  %697 = and i64 %695, 1
  %698 = and i64 %697, %696
  %699 = icmp eq i64 %698, 0
  br i1 %699, label %700, label %906
700:
  %701 = and i64 %696, 1
  %702 = icmp ne i64 %701, 0
  %703 = and i64 %696, 255
  %704 = icmp eq i64 %703, 10
  %705 = or i1 %702, %704
  %706 = and i64 %696, 2
  %707 = icmp eq i64 %706, 0
  %708 = and i64 %696, 4
  %709 = select i1 %707, i64 %708, i64 %703
  %710 = select i1 %705, i64 1, i64 %709
  %711 = icmp ne i64 %697, 0
  %712 = and i64 %695, 255
  %713 = icmp eq i64 %712, 10
  %714 = or i1 %711, %713
  %715 = and i64 %695, 2
  %716 = icmp eq i64 %715, 0
  %717 = and i64 %695, 4
  %718 = select i1 %716, i64 %717, i64 %712
  %719 = select i1 %714, i64 1, i64 %718
  %720 = icmp ne i64 %710, %719
  %721 = icmp eq i64 %710, 1
  %722 = or i1 %720, %721
  br i1 %722, label %723, label %740
723:
  %724 = icmp eq i64 %710, %719
  %725 = icmp eq i64 %710, 14
  %726 = or i1 %724, %725
  %727 = icmp eq i64 %719, 14
  %728 = or i1 %727, %726
  br i1 %728, label %730, label %729
729:
  store i64 1, ptr %336, align 8
  br label %730
730:
  %731 = phi i64 [ %693, %723 ], [ 1, %729 ]
  br i1 %721, label %737, label %732
732:
  %733 = icmp samesign ult i64 %710, 7
  br i1 %733, label %734, label %737
734:
  %735 = getelementptr inbounds nuw i64, ptr @1, i64 %710
  %736 = load i64, ptr %735, align 8
  br label %737
737:
  %738 = phi i64 [ %736, %734 ], [ 2, %730 ], [ 0, %732 ]
  %739 = icmp samesign ult i64 %719, 7
  br i1 %739, label %875, label %878
740:
  br i1 %707, label %741, label %906
741:
  %742 = phi i64 [ %731, %878 ], [ %693, %740 ]
  %743 = icmp eq i64 %710, 4
  %744 = load i64, ptr %6, align 8
  %745 = shl nuw nsw i64 %696, 1
  br i1 %743, label %748, label %746
746:
  %747 = shl nuw nsw i64 %695, 1
  br label %840
748:
  %749 = add i64 %744, 4
  %750 = add i64 %749, %745
  %751 = inttoptr i64 %750 to ptr
  %752 = load i32, ptr %751, align 4
  %753 = shl nuw nsw i64 %695, 1
  %754 = add i64 %749, %753
  %755 = inttoptr i64 %754 to ptr
  %756 = load i32, ptr %755, align 4
  %757 = icmp eq i32 %752, %756
  br i1 %757, label %840, label %758
758:
  %759 = add nsw i64 %744, %745
  %760 = add i64 %759, 4
  %761 = inttoptr i64 %760 to ptr
  %762 = load i32, ptr %761, align 4
  %763 = zext i32 %762 to i64
  %764 = shl nuw nsw i64 %763, 1
  %765 = add nsw i64 %764, %744
  %766 = add i64 %765, 4
  %767 = inttoptr i64 %766 to ptr
  %768 = load i32, ptr %767, align 4
  %769 = add nsw i64 %744, %753
  %770 = add i64 %769, 4
  %771 = inttoptr i64 %770 to ptr
  %772 = load i32, ptr %771, align 4
  %773 = zext i32 %772 to i64
  %774 = shl nuw nsw i64 %773, 1
  %775 = add nsw i64 %774, %744
  %776 = add i64 %775, 4
  %777 = inttoptr i64 %776 to ptr
  %778 = load i32, ptr %777, align 4
  %779 = icmp eq i32 %778, 6
  %780 = icmp eq i32 %768, 6
  %781 = and i1 %780, %779
  br i1 %781, label %840, label %782
782:
  %783 = inttoptr i64 %775 to ptr
  %784 = load i32, ptr %783, align 4
  %785 = icmp ult i32 %784, 2
  br i1 %785, label %810, label %786
786:
  %787 = and i64 %696, 5
  %788 = icmp eq i64 %787, 4
  br i1 %788, label %789, label %803
789:
  %790 = inttoptr i64 %759 to ptr
  %791 = load i32, ptr %790, align 4
  %792 = and i32 %791, 1
  %793 = icmp eq i32 %792, 0
  br i1 %793, label %803, label %794
794:
  %795 = xor i32 %791, %784
  %796 = icmp ult i32 %795, 2
  br i1 %796, label %797, label %810
797:
  %798 = add nsw i64 %775, 8
  %799 = inttoptr i64 %798 to ptr
  %800 = load i32, ptr %799, align 4
  %801 = and i32 %800, 1
  %802 = icmp eq i32 %801, 0
  br i1 %802, label %838, label %810
803:
  %804 = add nsw i64 %765, 8
  %805 = inttoptr i64 %804 to ptr
  %806 = load i32, ptr %805, align 4
  %807 = and i32 %806, 255
  %808 = icmp ne i32 %807, 6
  %809 = or i1 %779, %808
  br i1 %809, label %810, label %838
810:
  %811 = inttoptr i64 %765 to ptr
  %812 = load i32, ptr %811, align 4
  %813 = icmp ult i32 %812, 2
  br i1 %813, label %840, label %814
814:
  %815 = and i64 %695, 7
  %816 = icmp eq i64 %815, 4
  br i1 %816, label %817, label %831
817:
  %818 = inttoptr i64 %769 to ptr
  %819 = load i32, ptr %818, align 4
  %820 = and i32 %819, 1
  %821 = icmp eq i32 %820, 0
  br i1 %821, label %831, label %822
822:
  %823 = xor i32 %819, %812
  %824 = icmp ult i32 %823, 2
  br i1 %824, label %825, label %840
825:
  %826 = add nsw i64 %765, 8
  %827 = inttoptr i64 %826 to ptr
  %828 = load i32, ptr %827, align 4
  %829 = and i32 %828, 1
  %830 = icmp eq i32 %829, 0
  br i1 %830, label %838, label %840
831:
  %832 = add nsw i64 %775, 8
  %833 = inttoptr i64 %832 to ptr
  %834 = load i32, ptr %833, align 4
  %835 = and i32 %834, 255
  %836 = icmp eq i32 %835, 6
  br i1 %836, label %837, label %840
837:
  br i1 %780, label %840, label %838
838:
  store i64 1, ptr %336, align 8
  %839 = load i64, ptr %6, align 8
  br label %840
840:
  %841 = phi i64 [ %747, %746 ], [ %753, %831 ], [ %753, %810 ], [ %753, %822 ], [ %753, %758 ], [ %753, %837 ], [ %753, %838 ], [ %753, %748 ], [ %753, %825 ]
  %842 = phi i64 [ %744, %746 ], [ %744, %831 ], [ %744, %810 ], [ %744, %822 ], [ %744, %758 ], [ %744, %837 ], [ %839, %838 ], [ %744, %748 ], [ %744, %825 ]
  %843 = phi i64 [ %742, %746 ], [ %742, %831 ], [ %742, %810 ], [ %742, %822 ], [ %742, %758 ], [ %742, %837 ], [ 1, %838 ], [ %742, %748 ], [ %742, %825 ]
  %844 = phi i1 [ false, %746 ], [ true, %831 ], [ true, %810 ], [ true, %822 ], [ true, %758 ], [ true, %837 ], [ true, %838 ], [ false, %748 ], [ true, %825 ]
  %845 = add nsw i64 %842, %745
  %846 = inttoptr i64 %845 to ptr
  %847 = load i32, ptr %846, align 4
  %848 = lshr i32 %847, 1
  %849 = zext nneg i32 %848 to i64
  %850 = add nsw i64 %842, %841
  %851 = inttoptr i64 %850 to ptr
  %852 = load i32, ptr %851, align 4
  %853 = lshr i32 %852, 1
  %854 = icmp eq i32 %848, %853
  br i1 %854, label %855, label %906
855:
  br i1 %844, label %856, label %859
856:
  %857 = add i64 %845, 4
  %858 = add i64 %850, 4
  br label %866
859:
  %860 = add nsw i64 %845, 8
  %861 = add nsw i64 %850, 8
  br label %884
862:
  %863 = shl i64 %904, 2
  %864 = add i64 %863, %860
  %865 = add i64 %863, %861
  br label %866
866:
  %867 = phi i64 [ %858, %856 ], [ %865, %862 ]
  %868 = phi i64 [ %857, %856 ], [ %864, %862 ]
  %869 = inttoptr i64 %868 to ptr
  %870 = load i32, ptr %869, align 4
  %871 = inttoptr i64 %867 to ptr
  %872 = load i32, ptr %871, align 4
  %873 = zext i32 %872 to i64
  %874 = icmp eq i32 %872, %870
  br i1 %874, label %906, label %692
875:
  %876 = getelementptr inbounds nuw i64, ptr @2, i64 %719
  %877 = load i64, ptr %876, align 8
  br label %878
878:
  %879 = phi i64 [ 0, %737 ], [ %877, %875 ]
  %880 = icmp eq i64 %738, %879
  %881 = xor i1 %721, true
  %882 = and i1 %880, %881
  %883 = and i1 %707, %882
  br i1 %883, label %741, label %906
884:
  %885 = phi i64 [ 0, %859 ], [ %901, %900 ]
  %886 = shl nsw i64 %885, 2
  %887 = add nsw i64 %886, %860
  %888 = add nsw i64 %886, %861
  %889 = inttoptr i64 %887 to ptr
  %890 = load <8 x i32>, ptr %889, align 4
  %891 = inttoptr i64 %888 to ptr
  %892 = load <8 x i32>, ptr %891, align 4
  %893 = icmp ne <8 x i32> %890, %892
  %894 = bitcast <8 x i1> %893 to i8
  %895 = icmp eq i8 %894, 0
  br i1 %895, label %900, label %896
896:
  %897 = tail call i8 @llvm.cttz.i8(i8 %894, i1 true)
  %898 = zext nneg i8 %897 to i64
  %899 = or disjoint i64 %885, %898
  br label %903
900:
  %901 = add nuw nsw i64 %885, 8
  %902 = icmp samesign ult i64 %901, %849
  br i1 %902, label %884, label %903
903:
  %904 = phi i64 [ %899, %896 ], [ %901, %900 ]
  %905 = icmp slt i64 %904, %849
  br i1 %905, label %862, label %906
906:
  %907 = phi i64 [ %731, %878 ], [ %843, %866 ], [ %843, %903 ], [ %843, %840 ], [ %693, %740 ], [ %693, %692 ]
  %908 = icmp eq i64 %907, 0
  br label %915
909:
  %910 = add i32 %681, 1
  %911 = select i1 %916, i32 %910, i32 512
  store i32 %911, ptr %331, align 4
  %912 = select i1 %916, i32 %659, i32 0
  store i32 %912, ptr %680, align 4
  br i1 %916, label %913, label %942
913:
  %914 = icmp eq i64 %653, %284
  br i1 %914, label %364, label %651
915:
  %916 = phi i1 [ %908, %906 ], [ true, %689 ]
  store i64 %690, ptr %336, align 8
  %917 = icmp eq i64 %929, 1023
  br i1 %917, label %909, label %920
918:
  %919 = icmp eq i64 %929, 1023
  br i1 %919, label %922, label %920
920:
  %921 = phi i1 [ %916, %915 ], [ false, %924 ], [ true, %918 ]
  br label %926
922:
  %923 = add i32 %681, 1
  store i32 %923, ptr %331, align 4
  store i32 %659, ptr %680, align 4
  br label %913
924:
  %925 = icmp eq i64 %929, 1023
  br i1 %925, label %940, label %920
926:
  %927 = phi i1 [ %682, %679 ], [ %921, %920 ]
  %928 = phi i64 [ 0, %679 ], [ %929, %920 ]
  %929 = add nuw nsw i64 %928, 1
  br i1 %927, label %683, label %924
930:
  %931 = phi i64 [ %934, %677 ], [ %669, %675 ]
  %932 = icmp eq i64 %931, 0
  %933 = add nsw i64 %931, -1
  %934 = select i1 %932, i64 1022, i64 %933
  %935 = shl i64 %934, 2
  %936 = add i64 %935, %329
  %937 = inttoptr i64 %936 to ptr
  %938 = load i32, ptr %937, align 4
  %939 = icmp eq i32 %938, %659
  br i1 %939, label %913, label %677
940:
  %941 = phi ptr [ %389, %634 ], [ %680, %924 ]
  store i32 512, ptr %331, align 4
  store i32 0, ptr %941, align 4
  br label %942
942:
  %943 = load i64, ptr %6, align 8
  %944 = add i64 %7, 8
  %945 = add i64 %944, %943
  call fastcc void @count_smaller_1(ptr %4, i64 %0, i64 %945, i64 %284, i64 %2)
  br label %946
946:
  %947 = add i64 %0, 40
  %948 = inttoptr i64 %947 to ptr
  %949 = load i64, ptr %948, align 8
  %950 = icmp eq i64 %949, 0
  br i1 %950, label %951, label %966
951:
  %952 = add nsw i64 %0, 35914240
  %953 = shl i64 %2, 32
  %954 = or i64 %953, %1
  %955 = xor i64 %954, -7046029254386353131
  %956 = zext i64 %955 to i128
  %957 = mul nuw i128 %956, 15485907386658061781
  %958 = lshr i128 %957, 64
  %959 = xor i128 %958, %957
  %960 = trunc i128 %959 to i64
  %961 = and i64 %960, 32752
  %962 = add nsw i64 %952, %961
  %963 = inttoptr i64 %962 to ptr
  store i64 %954, ptr %963, align 8
  %964 = add i64 %962, 8
  %965 = inttoptr i64 %964 to ptr
  store i64 1108101562438, ptr %965, align 8
  br label %966
966:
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
  br i1 %9, label %10, label %137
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
  %26 = phi i64 [ %8, %10 ], [ %139, %138 ]
  %27 = add nsw i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = icmp eq i32 %29, 0
  br i1 %30, label %31, label %33
31:
  %32 = add nsw i64 %26, 8
  br label %138
33:
  %34 = ashr i64 %26, 1
  %35 = load i64, ptr %4, align 8
  %36 = and i64 %26, -2
  %37 = add nsw i64 %35, %36
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = lshr i32 %39, 1
  %41 = zext nneg i32 %40 to i64
  %42 = and i64 %26, 14
  %43 = icmp eq i64 %42, 8
  br i1 %43, label %141, label %44
44:
  %45 = phi i64 [ %145, %141 ], [ 0, %33 ]
  %46 = shl nuw nsw i64 %41, 2
  %47 = add i64 %26, 8
  %48 = add nsw i64 %46, %47
  %49 = icmp sle i64 %48, %1
  %50 = icmp slt i64 %45, %34
  %51 = and i64 %45, 7
  %52 = icmp eq i64 %51, 0
  %53 = and i1 %50, %52
  %54 = select i1 %49, i1 %53, i1 false
  br i1 %54, label %146, label %272
55:
  %56 = add nsw i64 %27, 8
  br label %57
57:
  %58 = phi i64 [ 0, %55 ], [ %155, %154 ]
  %59 = icmp eq i64 %58, %41
  br i1 %59, label %60, label %154
60:
  %61 = shl nuw nsw i64 %41, 32
  %62 = or disjoint i64 %45, %61
  %63 = xor i64 %62, -7046029254386353131
  %64 = icmp ult i32 %39, 8
  br i1 %64, label %67, label %65
65:
  %66 = add i64 %27, 16
  br label %71
67:
  %68 = phi i64 [ %63, %60 ], [ %89, %71 ]
  %69 = phi i64 [ 0, %60 ], [ %72, %71 ]
  %70 = icmp samesign ult i64 %69, %41
  br i1 %70, label %92, label %108
71:
  %72 = phi i64 [ 4, %65 ], [ %90, %71 ]
  %73 = phi i64 [ 0, %65 ], [ %72, %71 ]
  %74 = phi i64 [ %63, %65 ], [ %89, %71 ]
  %75 = shl i64 %73, 2
  %76 = add i64 %75, %56
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 4
  %79 = xor i64 %78, -6884282663029611473
  %80 = add i64 %66, %75
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 4
  %83 = xor i64 %82, %74
  %84 = zext i64 %79 to i128
  %85 = zext i64 %83 to i128
  %86 = mul nuw i128 %85, %84
  %87 = lshr i128 %86, 64
  %88 = xor i128 %87, %86
  %89 = trunc i128 %88 to i64
  %90 = add nuw nsw i64 %72, 4
  %91 = icmp samesign ugt i64 %90, %41
  br i1 %91, label %67, label %71
92:
  %93 = phi i64 [ %106, %92 ], [ %69, %67 ]
  %94 = phi i64 [ %105, %92 ], [ %68, %67 ]
  %95 = shl i64 %93, 2
  %96 = add i64 %95, %56
  %97 = inttoptr i64 %96 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = zext i32 %98 to i64
  %100 = xor i64 %94, %99
  %101 = zext i64 %100 to i128
  %102 = mul nuw i128 %101, 15485907386658061715
  %103 = lshr i128 %102, 64
  %104 = xor i128 %103, %102
  %105 = trunc i128 %104 to i64
  %106 = add nuw nsw i64 %93, 1
  %107 = icmp eq i64 %106, %41
  br i1 %107, label %108, label %92
108:
  %109 = phi i64 [ %68, %67 ], [ %105, %92 ]
  %110 = zext i64 %109 to i128
  %111 = mul nuw i128 %110, 15485907386658061715
  %112 = lshr i128 %111, 64
  %113 = xor i128 %112, %111
  %114 = trunc i128 %113 to i64
  %115 = and i64 %114, 4294967295
  %116 = lshr i64 %115, 24
  %117 = load i64, ptr %12, align 8
  %118 = shl nuw nsw i64 %116, 3
  %119 = add i64 %118, %117
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = load i64, ptr %14, align 8
  %123 = shl nuw nsw i64 %116, 7
  %124 = add nsw i64 %123, %122
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = add nsw i64 %126, 1
  %128 = shl nsw i64 %127, 1
  %129 = add nsw i64 %121, -8
  %130 = shl nuw i64 1, %129
  %131 = icmp sgt i64 %128, %130
  br i1 %131, label %165, label %132
132:
  %133 = or disjoint i64 %118, 2048
  br label %244
134:
  %135 = add i64 %5, 144
  %136 = inttoptr i64 %135 to ptr
  store i64 1, ptr %136, align 8
  br label %272
137:
  store i64 %1, ptr %7, align 8
  br label %272
138:
  %139 = phi i64 [ %32, %31 ], [ %271, %268 ]
  %140 = icmp slt i64 %139, %1
  br i1 %140, label %25, label %137
141:
  %142 = add i64 %37, 4
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  br label %44
146:
  br i1 %43, label %147, label %55
147:
  %148 = shl nuw nsw i64 %45, 1
  %149 = add nsw i64 %148, %35
  %150 = inttoptr i64 %149 to ptr
  %151 = load i32, ptr %150, align 4
  %152 = lshr i32 %151, 1
  %153 = icmp eq i32 %152, %40
  br i1 %153, label %55, label %272
154:
  %155 = add nuw nsw i64 %58, 1
  %156 = shl i64 %58, 2
  %157 = add i64 %156, %56
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = zext i32 %159 to i64
  %161 = and i64 %160, 3
  %162 = icmp ne i64 %161, 0
  %163 = icmp sgt i64 %34, %160
  %164 = or i1 %163, %162
  br i1 %164, label %57, label %272
165:
  %166 = shl i64 16, %121
  %167 = load i64, ptr %16, align 8
  %168 = icmp sgt i64 %166, %167
  br i1 %168, label %134, label %169
169:
  %170 = load i64, ptr %18, align 8
  %171 = or disjoint i64 %118, 2048
  %172 = shl i64 %171, %129
  %173 = add nsw i64 %170, %172
  %174 = icmp eq i64 %129, 63
  %175 = select i1 %174, i64 0, i64 %130
  %176 = icmp sgt i64 %175, 0
  br i1 %176, label %177, label %190
177:
  %178 = add nsw i64 %121, -7
  %179 = shl i64 %171, %178
  %180 = shl nsw i64 -1, %178
  %181 = xor i64 %180, -1
  br label %209
182:
  %183 = load i64, ptr %18, align 8
  %184 = add nsw i64 %183, %179
  %185 = lshr i64 %215, 32
  br label %217
186:
  %187 = load i64, ptr %12, align 8
  %188 = add i64 %187, %118
  %189 = inttoptr i64 %188 to ptr
  br label %190
190:
  %191 = phi ptr [ %189, %186 ], [ %120, %169 ]
  %192 = atomicrmw add ptr %191, i64 1 acq_rel, align 8
  %193 = add nsw i64 %121, 1
  br label %227
194:
  store atomic i64 %242, ptr %20 release, align 8
  %195 = icmp sgt i64 %237, %121
  %196 = icmp sgt i64 %121, 12
  %197 = and i1 %196, %195
  br i1 %197, label %198, label %244
198:
  %199 = load i64, ptr %18, align 8
  %200 = shl i64 2048, %129
  %201 = add nsw i64 %199, %200
  %202 = load i64, ptr %22, align 8
  %203 = shl i64 8, %121
  %204 = load i64, ptr %24, align 8
  %205 = inttoptr i64 %202 to ptr
  %206 = tail call i64 %205(i64 %201, i64 %203, i64 %204)
  br label %244
207:
  %208 = icmp eq i64 %211, %175
  br i1 %208, label %186, label %209
209:
  %210 = phi i64 [ 0, %177 ], [ %211, %207 ]
  %211 = add nuw nsw i64 %210, 1
  %212 = shl i64 %210, 3
  %213 = add i64 %173, %212
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %207, label %182
217:
  %218 = phi i64 [ %185, %182 ], [ %225, %217 ]
  %219 = and i64 %218, %181
  %220 = shl i64 %219, 3
  %221 = add i64 %184, %220
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = icmp eq i64 %223, 0
  %225 = add nuw nsw i64 %219, 1
  br i1 %224, label %226, label %217
226:
  store atomic i64 %215, ptr %222 release, align 8
  br label %207
227:
  %228 = phi i64 [ %193, %190 ], [ %237, %227 ]
  %229 = phi i64 [ %193, %190 ], [ %242, %227 ]
  %230 = phi i64 [ 0, %190 ], [ %231, %227 ]
  %231 = add nuw nsw i64 %230, 1
  %232 = shl i64 %230, 3
  %233 = load i64, ptr %12, align 8
  %234 = add i64 %233, %232
  %235 = inttoptr i64 %234 to ptr
  %236 = load atomic i64, ptr %235 acquire, align 8
  %237 = tail call i64 @llvm.smin.i64(i64 %236, i64 %228)
  %238 = load i64, ptr %12, align 8
  %239 = add i64 %238, %232
  %240 = inttoptr i64 %239 to ptr
  %241 = load atomic i64, ptr %240 acquire, align 8
  %242 = tail call i64 @llvm.smax.i64(i64 %241, i64 %229)
  %243 = icmp eq i64 %231, 256
  br i1 %243, label %194, label %227
244:
  %245 = phi i64 [ %133, %132 ], [ %171, %194 ], [ %171, %198 ]
  %246 = phi i64 [ %121, %132 ], [ %193, %194 ], [ %193, %198 ]
  %247 = load i64, ptr %14, align 8
  %248 = add nsw i64 %247, %123
  %249 = inttoptr i64 %248 to ptr
  store i64 %127, ptr %249, align 8
  %250 = load i64, ptr %18, align 8
  %251 = add nsw i64 %246, -8
  %252 = shl i64 %245, %251
  %253 = add nsw i64 %250, %252
  %254 = shl nuw i64 %115, 32
  %255 = or i64 %254, %34
  %256 = shl nsw i64 -1, %251
  %257 = xor i64 %256, -1
  %258 = lshr i64 %255, 32
  br label %259
259:
  %260 = phi i64 [ %258, %244 ], [ %267, %259 ]
  %261 = and i64 %260, %257
  %262 = shl i64 %261, 3
  %263 = add i64 %253, %262
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = icmp eq i64 %265, 0
  %267 = add nuw nsw i64 %261, 1
  br i1 %266, label %268, label %259
268:
  store atomic i64 %255, ptr %264 release, align 8
  %269 = add nuw nsw i64 %46, 7
  %270 = and i64 %269, 17179869176
  %271 = add i64 %270, %47
  br label %138
272:
  %273 = phi i64 [ 1, %137 ], [ 0, %134 ], [ 0, %154 ], [ 0, %147 ], [ 0, %44 ]
  ret i64 %273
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
define internal fastcc void @intern_set_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = sub nsw i64 %9, %2
  %11 = ashr i64 %10, 2
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %11, 128
  br i1 %15, label %16, label %325
16:
  %17 = add i64 %2, -4
  %18 = add i64 %1, 32
  %19 = inttoptr i64 %18 to ptr
  br label %20
20:
  %21 = phi i64 [ %14, %16 ], [ %316, %315 ]
  %22 = phi i64 [ 1, %16 ], [ %317, %315 ]
  %23 = shl i64 %22, 2
  %24 = add i64 %17, %23
  %25 = add i64 %23, %2
  %26 = inttoptr i64 %25 to ptr
  %27 = load i32, ptr %26, align 4
  %28 = inttoptr i64 %24 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = icmp eq i32 %27, %29
  br i1 %30, label %315, label %31
31:
  %32 = phi i64 [ %219, %249 ], [ %21, %20 ]
  %33 = phi i32 [ %255, %249 ], [ %29, %20 ]
  %34 = phi i32 [ %253, %249 ], [ %27, %20 ]
  %35 = zext i32 %34 to i64
  %36 = zext i32 %33 to i64
  %37 = and i64 %35, 1
  %38 = and i64 %37, %36
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %45, label %40
40:
  %41 = ashr i32 %33, 1
  %42 = ashr i32 %34, 1
  %43 = sub nsw i32 %41, %42
  %44 = sext i32 %43 to i64
  br label %319
45:
  %46 = and i64 %36, 1
  %47 = icmp ne i64 %46, 0
  %48 = and i64 %36, 255
  %49 = icmp eq i64 %48, 10
  %50 = or i1 %47, %49
  %51 = and i64 %36, 2
  %52 = icmp eq i64 %51, 0
  %53 = and i64 %36, 4
  %54 = select i1 %52, i64 %53, i64 %48
  %55 = select i1 %50, i64 1, i64 %54
  %56 = icmp ne i64 %37, 0
  %57 = and i64 %35, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %35, 2
  %61 = icmp eq i64 %60, 0
  %62 = and i64 %35, 4
  %63 = select i1 %61, i64 %62, i64 %57
  %64 = select i1 %59, i64 1, i64 %63
  %65 = icmp ne i64 %55, %64
  %66 = icmp eq i64 %55, 1
  %67 = or i1 %66, %65
  br i1 %67, label %68, label %115
68:
  %69 = icmp eq i64 %55, %64
  %70 = icmp eq i64 %55, 14
  %71 = or i1 %70, %69
  %72 = icmp eq i64 %64, 14
  %73 = or i1 %72, %71
  br i1 %73, label %76, label %74
74:
  %75 = or i64 %32, 1
  store i64 %75, ptr %13, align 8
  br label %76
76:
  %77 = phi i64 [ %75, %74 ], [ %32, %68 ]
  br i1 %66, label %83, label %78
78:
  %79 = icmp samesign ult i64 %55, 7
  br i1 %79, label %80, label %83
80:
  %81 = getelementptr inbounds nuw i64, ptr @1, i64 %55
  %82 = load i64, ptr %81, align 8
  br label %83
83:
  %84 = phi i64 [ %82, %80 ], [ 2, %76 ], [ 0, %78 ]
  %85 = icmp eq i64 %64, 1
  br i1 %85, label %262, label %257
86:
  br i1 %66, label %92, label %87
87:
  %88 = icmp samesign ult i64 %55, 7
  br i1 %88, label %89, label %92
89:
  %90 = getelementptr inbounds nuw i64, ptr @1, i64 %55
  %91 = load i64, ptr %90, align 8
  br label %92
92:
  %93 = phi i64 [ %91, %89 ], [ 2, %86 ], [ 0, %87 ]
  br i1 %85, label %270, label %265
94:
  br i1 %66, label %111, label %115
95:
  %96 = ashr i32 %33, 1
  br label %112
97:
  %98 = load i64, ptr %19, align 8
  %99 = add i64 %98, 200
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = lshr i64 %36, 8
  %103 = xor i64 %102, -1
  %104 = shl nsw i64 %103, 3
  %105 = add i64 %101, %104
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add nsw i64 %107, 40
  %109 = inttoptr i64 %108 to ptr
  %110 = load i32, ptr %109, align 4
  br label %112
111:
  br i1 %47, label %95, label %97
112:
  %113 = phi i32 [ %96, %95 ], [ %110, %97 ]
  %114 = sext i32 %113 to i64
  br i1 %56, label %273, label %275
115:
  %116 = phi i64 [ %77, %94 ], [ %32, %45 ]
  br i1 %52, label %119, label %117
117:
  %118 = sub nsw i64 %36, %35
  br label %319
119:
  %120 = icmp eq i64 %55, 4
  %121 = load i64, ptr %19, align 8
  %122 = shl nuw nsw i64 %36, 1
  br i1 %120, label %125, label %123
123:
  %124 = shl nuw nsw i64 %35, 1
  br label %218
125:
  %126 = add i64 %121, 4
  %127 = add i64 %126, %122
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = shl nuw nsw i64 %35, 1
  %131 = add i64 %126, %130
  %132 = inttoptr i64 %131 to ptr
  %133 = load i32, ptr %132, align 4
  %134 = icmp eq i32 %129, %133
  br i1 %134, label %218, label %135
135:
  %136 = add nsw i64 %121, %122
  %137 = add i64 %136, 4
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = zext i32 %139 to i64
  %141 = shl nuw nsw i64 %140, 1
  %142 = add nsw i64 %141, %121
  %143 = add i64 %142, 4
  %144 = inttoptr i64 %143 to ptr
  %145 = load i32, ptr %144, align 4
  %146 = add nsw i64 %121, %130
  %147 = add i64 %146, 4
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = zext i32 %149 to i64
  %151 = shl nuw nsw i64 %150, 1
  %152 = add nsw i64 %151, %121
  %153 = add i64 %152, 4
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = icmp eq i32 %155, 6
  %157 = icmp eq i32 %145, 6
  %158 = and i1 %157, %156
  br i1 %158, label %218, label %159
159:
  %160 = inttoptr i64 %152 to ptr
  %161 = load i32, ptr %160, align 4
  %162 = icmp ult i32 %161, 2
  br i1 %162, label %187, label %163
163:
  %164 = and i64 %36, 5
  %165 = icmp eq i64 %164, 4
  br i1 %165, label %166, label %180
166:
  %167 = inttoptr i64 %136 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = and i32 %168, 1
  %170 = icmp eq i32 %169, 0
  br i1 %170, label %180, label %171
171:
  %172 = xor i32 %168, %161
  %173 = icmp ult i32 %172, 2
  br i1 %173, label %174, label %187
174:
  %175 = add nsw i64 %152, 8
  %176 = inttoptr i64 %175 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = and i32 %177, 1
  %179 = icmp eq i32 %178, 0
  br i1 %179, label %215, label %187
180:
  %181 = add nsw i64 %142, 8
  %182 = inttoptr i64 %181 to ptr
  %183 = load i32, ptr %182, align 4
  %184 = and i32 %183, 255
  %185 = icmp ne i32 %184, 6
  %186 = or i1 %156, %185
  br i1 %186, label %187, label %215
187:
  %188 = inttoptr i64 %142 to ptr
  %189 = load i32, ptr %188, align 4
  %190 = icmp ult i32 %189, 2
  br i1 %190, label %218, label %191
191:
  %192 = and i64 %35, 7
  %193 = icmp eq i64 %192, 4
  br i1 %193, label %194, label %208
194:
  %195 = inttoptr i64 %146 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = and i32 %196, 1
  %198 = icmp eq i32 %197, 0
  br i1 %198, label %208, label %199
199:
  %200 = xor i32 %196, %189
  %201 = icmp ult i32 %200, 2
  br i1 %201, label %202, label %218
202:
  %203 = add nsw i64 %142, 8
  %204 = inttoptr i64 %203 to ptr
  %205 = load i32, ptr %204, align 4
  %206 = and i32 %205, 1
  %207 = icmp eq i32 %206, 0
  br i1 %207, label %215, label %218
208:
  %209 = add nsw i64 %152, 8
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 255
  %213 = icmp ne i32 %212, 6
  %214 = or i1 %157, %213
  br i1 %214, label %218, label %215
215:
  %216 = or i64 %116, 1
  store i64 %216, ptr %13, align 8
  %217 = load i64, ptr %19, align 8
  br label %218
218:
  %219 = phi i64 [ %116, %123 ], [ %116, %208 ], [ %116, %187 ], [ %116, %199 ], [ %116, %135 ], [ %116, %202 ], [ %216, %215 ], [ %116, %125 ]
  %220 = phi i64 [ %124, %123 ], [ %130, %208 ], [ %130, %187 ], [ %130, %199 ], [ %130, %135 ], [ %130, %202 ], [ %130, %215 ], [ %130, %125 ]
  %221 = phi i64 [ %121, %123 ], [ %121, %208 ], [ %121, %187 ], [ %121, %199 ], [ %121, %135 ], [ %121, %202 ], [ %217, %215 ], [ %121, %125 ]
  %222 = phi i1 [ false, %123 ], [ true, %208 ], [ true, %187 ], [ true, %199 ], [ true, %135 ], [ true, %202 ], [ true, %215 ], [ false, %125 ]
  %223 = add nsw i64 %221, %122
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = lshr i32 %225, 1
  %227 = zext nneg i32 %226 to i64
  %228 = add nsw i64 %221, %220
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = lshr i32 %230, 1
  %232 = icmp eq i32 %226, %231
  br i1 %232, label %236, label %233
233:
  %234 = zext nneg i32 %231 to i64
  %235 = sub nsw i64 %227, %234
  br label %319
236:
  br i1 %222, label %237, label %240
237:
  %238 = add i64 %223, 4
  %239 = add i64 %228, 4
  br label %249
240:
  %241 = add nsw i64 %223, 8
  %242 = add nsw i64 %228, 8
  br label %293
243:
  %244 = sub nsw i64 %36, %35
  br label %319
245:
  %246 = shl i64 %313, 2
  %247 = add i64 %246, %241
  %248 = add i64 %246, %242
  br label %249
249:
  %250 = phi i64 [ %238, %237 ], [ %247, %245 ]
  %251 = phi i64 [ %239, %237 ], [ %248, %245 ]
  %252 = inttoptr i64 %251 to ptr
  %253 = load i32, ptr %252, align 4
  %254 = inttoptr i64 %250 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = icmp eq i32 %253, %255
  br i1 %256, label %315, label %31
257:
  %258 = icmp samesign ult i64 %64, 7
  br i1 %258, label %259, label %262
259:
  %260 = getelementptr inbounds nuw i64, ptr @1, i64 %64
  %261 = load i64, ptr %260, align 8
  br label %262
262:
  %263 = phi i64 [ %261, %259 ], [ 2, %83 ], [ 0, %257 ]
  %264 = icmp eq i64 %84, %263
  br i1 %264, label %94, label %86
265:
  %266 = icmp samesign ult i64 %64, 7
  br i1 %266, label %267, label %270
267:
  %268 = getelementptr inbounds nuw i64, ptr @0, i64 %64
  %269 = load i64, ptr %268, align 8
  br label %270
270:
  %271 = phi i64 [ %269, %267 ], [ -2, %92 ], [ 0, %265 ]
  %272 = add nsw i64 %271, %93
  br label %319
273:
  %274 = ashr i32 %34, 1
  br label %289
275:
  %276 = load i64, ptr %19, align 8
  %277 = add i64 %276, 200
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = lshr i64 %35, 8
  %281 = xor i64 %280, -1
  %282 = shl nsw i64 %281, 3
  %283 = add i64 %279, %282
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = add nsw i64 %285, 40
  %287 = inttoptr i64 %286 to ptr
  %288 = load i32, ptr %287, align 4
  br label %289
289:
  %290 = phi i32 [ %274, %273 ], [ %288, %275 ]
  %291 = sext i32 %290 to i64
  %292 = sub nsw i64 %114, %291
  br label %319
293:
  %294 = phi i64 [ 0, %240 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %241
  %297 = add nsw i64 %295, %242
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
  %311 = icmp samesign ult i64 %310, %227
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %227
  br i1 %314, label %245, label %243
315:
  %316 = phi i64 [ %21, %20 ], [ %320, %319 ], [ %219, %249 ]
  %317 = add nuw nsw i64 %22, 1
  %318 = icmp eq i64 %317, %11
  br i1 %318, label %1016, label %20
319:
  %320 = phi i64 [ %32, %40 ], [ %77, %270 ], [ %77, %289 ], [ %116, %117 ], [ %219, %233 ], [ %219, %243 ]
  %321 = phi i64 [ %44, %40 ], [ %272, %270 ], [ %292, %289 ], [ %118, %117 ], [ %235, %233 ], [ %244, %243 ]
  %322 = icmp slt i64 %321, 1
  br i1 %322, label %315, label %323
323:
  %324 = icmp eq i64 %22, %11
  br i1 %324, label %1016, label %330
325:
  %326 = icmp sgt i64 %11, 0
  br i1 %326, label %327, label %1016
327:
  %328 = add i64 %1, 32
  %329 = inttoptr i64 %328 to ptr
  br label %330
330:
  %331 = phi ptr [ %329, %327 ], [ %19, %323 ]
  %332 = add nsw i64 %1, 35652096
  br label %333
333:
  %334 = phi i64 [ 0, %330 ], [ %335, %976 ]
  %335 = add nuw nsw i64 %334, 1
  %336 = shl i64 %334, 2
  %337 = add i64 %336, %2
  %338 = inttoptr i64 %337 to ptr
  %339 = load i32, ptr %338, align 4
  %340 = zext i32 %339 to i64
  %341 = urem i64 %334, 12
  %342 = sub nuw nsw i64 %334, %341
  %343 = icmp eq i64 %341, 0
  br i1 %343, label %976, label %344
344:
  %345 = phi i64 [ %346, %970 ], [ %334, %333 ]
  %346 = add nsw i64 %345, -1
  %347 = shl i64 %346, 2
  %348 = add i64 %347, %2
  %349 = inttoptr i64 %348 to ptr
  %350 = load i32, ptr %349, align 4
  %351 = zext i32 %350 to i64
  %352 = or i64 %351, %340
  %353 = and i64 %352, 3
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %642, label %355
355:
  %356 = icmp eq i32 %339, %350
  br i1 %356, label %976, label %357
357:
  %358 = phi i64 [ %578, %573 ], [ %351, %355 ]
  %359 = phi i64 [ %581, %573 ], [ %340, %355 ]
  %360 = and i64 %359, 1
  %361 = and i64 %360, %358
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %369, label %363
363:
  %364 = shl nuw i64 %359, 32
  %365 = ashr i64 %364, 33
  %366 = shl nuw i64 %358, 32
  %367 = ashr i64 %366, 33
  %368 = sub nsw i64 %365, %367
  br label %967
369:
  %370 = icmp ne i64 %360, 0
  %371 = and i64 %359, 255
  %372 = icmp eq i64 %371, 10
  %373 = or i1 %370, %372
  %374 = and i64 %359, 2
  %375 = icmp eq i64 %374, 0
  %376 = and i64 %359, 4
  %377 = select i1 %375, i64 %376, i64 %371
  %378 = select i1 %373, i64 1, i64 %377
  %379 = and i64 %358, 1
  %380 = icmp ne i64 %379, 0
  %381 = and i64 %358, 255
  %382 = icmp eq i64 %381, 10
  %383 = or i1 %380, %382
  %384 = and i64 %358, 2
  %385 = icmp eq i64 %384, 0
  %386 = and i64 %358, 4
  %387 = select i1 %385, i64 %386, i64 %381
  %388 = select i1 %383, i64 1, i64 %387
  %389 = icmp ne i64 %378, %388
  %390 = icmp eq i64 %378, 1
  %391 = or i1 %390, %389
  br i1 %391, label %392, label %440
392:
  %393 = icmp eq i64 %378, %388
  %394 = icmp eq i64 %378, 14
  %395 = or i1 %394, %393
  %396 = icmp eq i64 %388, 14
  %397 = or i1 %396, %395
  br i1 %397, label %401, label %398
398:
  %399 = load i64, ptr %13, align 8
  %400 = or i64 %399, 1
  store i64 %400, ptr %13, align 8
  br label %401
401:
  br i1 %390, label %407, label %402
402:
  %403 = icmp samesign ult i64 %378, 7
  br i1 %403, label %404, label %407
404:
  %405 = getelementptr inbounds nuw i64, ptr @1, i64 %378
  %406 = load i64, ptr %405, align 8
  br label %407
407:
  %408 = phi i64 [ %406, %404 ], [ 2, %401 ], [ 0, %402 ]
  %409 = icmp eq i64 %388, 1
  br i1 %409, label %588, label %583
410:
  br i1 %390, label %416, label %411
411:
  %412 = icmp samesign ult i64 %378, 7
  br i1 %412, label %413, label %416
413:
  %414 = getelementptr inbounds nuw i64, ptr @1, i64 %378
  %415 = load i64, ptr %414, align 8
  br label %416
416:
  %417 = phi i64 [ %415, %413 ], [ 2, %410 ], [ 0, %411 ]
  br i1 %409, label %596, label %591
418:
  br i1 %390, label %437, label %440
419:
  %420 = shl nuw i64 %359, 32
  %421 = ashr i64 %420, 33
  br label %438
422:
  %423 = load i64, ptr %331, align 8
  %424 = add i64 %423, 200
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = lshr i64 %359, 8
  %428 = xor i64 %427, -1
  %429 = shl nsw i64 %428, 3
  %430 = add i64 %426, %429
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = add nsw i64 %432, 40
  %434 = inttoptr i64 %433 to ptr
  %435 = load i32, ptr %434, align 4
  %436 = sext i32 %435 to i64
  br label %438
437:
  br i1 %370, label %419, label %422
438:
  %439 = phi i64 [ %421, %419 ], [ %436, %422 ]
  br i1 %380, label %599, label %602
440:
  br i1 %375, label %443, label %441
441:
  %442 = sub nsw i64 %359, %358
  br label %967
443:
  %444 = icmp eq i64 %378, 4
  %445 = load i64, ptr %331, align 8
  %446 = shl nuw nsw i64 %359, 1
  br i1 %444, label %449, label %447
447:
  %448 = shl nuw nsw i64 %358, 1
  br label %543
449:
  %450 = add i64 %445, 4
  %451 = add i64 %450, %446
  %452 = inttoptr i64 %451 to ptr
  %453 = load i32, ptr %452, align 4
  %454 = shl nuw nsw i64 %358, 1
  %455 = add i64 %450, %454
  %456 = inttoptr i64 %455 to ptr
  %457 = load i32, ptr %456, align 4
  %458 = icmp eq i32 %453, %457
  br i1 %458, label %543, label %459
459:
  %460 = add nsw i64 %445, %446
  %461 = add i64 %460, 4
  %462 = inttoptr i64 %461 to ptr
  %463 = load i32, ptr %462, align 4
  %464 = zext i32 %463 to i64
  %465 = shl nuw nsw i64 %464, 1
  %466 = add nsw i64 %465, %445
  %467 = add i64 %466, 4
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = add nsw i64 %445, %454
  %471 = add i64 %470, 4
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = zext i32 %473 to i64
  %475 = shl nuw nsw i64 %474, 1
  %476 = add nsw i64 %475, %445
  %477 = add i64 %476, 4
  %478 = inttoptr i64 %477 to ptr
  %479 = load i32, ptr %478, align 4
  %480 = icmp eq i32 %479, 6
  %481 = icmp eq i32 %469, 6
  %482 = and i1 %481, %480
  br i1 %482, label %543, label %483
483:
  %484 = inttoptr i64 %476 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = icmp ult i32 %485, 2
  br i1 %486, label %511, label %487
487:
  %488 = and i64 %359, 5
  %489 = icmp eq i64 %488, 4
  br i1 %489, label %490, label %504
490:
  %491 = inttoptr i64 %460 to ptr
  %492 = load i32, ptr %491, align 4
  %493 = and i32 %492, 1
  %494 = icmp eq i32 %493, 0
  br i1 %494, label %504, label %495
495:
  %496 = xor i32 %492, %485
  %497 = icmp ult i32 %496, 2
  br i1 %497, label %498, label %511
498:
  %499 = add nsw i64 %476, 8
  %500 = inttoptr i64 %499 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = and i32 %501, 1
  %503 = icmp eq i32 %502, 0
  br i1 %503, label %539, label %511
504:
  %505 = add nsw i64 %466, 8
  %506 = inttoptr i64 %505 to ptr
  %507 = load i32, ptr %506, align 4
  %508 = and i32 %507, 255
  %509 = icmp ne i32 %508, 6
  %510 = or i1 %480, %509
  br i1 %510, label %511, label %539
511:
  %512 = inttoptr i64 %466 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = icmp ult i32 %513, 2
  br i1 %514, label %543, label %515
515:
  %516 = and i64 %358, 7
  %517 = icmp eq i64 %516, 4
  br i1 %517, label %518, label %532
518:
  %519 = inttoptr i64 %470 to ptr
  %520 = load i32, ptr %519, align 4
  %521 = and i32 %520, 1
  %522 = icmp eq i32 %521, 0
  br i1 %522, label %532, label %523
523:
  %524 = xor i32 %520, %513
  %525 = icmp ult i32 %524, 2
  br i1 %525, label %526, label %543
526:
  %527 = add nsw i64 %466, 8
  %528 = inttoptr i64 %527 to ptr
  %529 = load i32, ptr %528, align 4
  %530 = and i32 %529, 1
  %531 = icmp eq i32 %530, 0
  br i1 %531, label %539, label %543
532:
  %533 = add nsw i64 %476, 8
  %534 = inttoptr i64 %533 to ptr
  %535 = load i32, ptr %534, align 4
  %536 = and i32 %535, 255
  %537 = icmp ne i32 %536, 6
  %538 = or i1 %481, %537
  br i1 %538, label %543, label %539
539:
  %540 = load i64, ptr %13, align 8
  %541 = or i64 %540, 1
  store i64 %541, ptr %13, align 8
  %542 = load i64, ptr %331, align 8
  br label %543
543:
  %544 = phi i64 [ %448, %447 ], [ %454, %532 ], [ %454, %511 ], [ %454, %523 ], [ %454, %459 ], [ %454, %526 ], [ %454, %539 ], [ %454, %449 ]
  %545 = phi i64 [ %445, %447 ], [ %445, %532 ], [ %445, %511 ], [ %445, %523 ], [ %445, %459 ], [ %445, %526 ], [ %542, %539 ], [ %445, %449 ]
  %546 = phi i1 [ false, %447 ], [ true, %532 ], [ true, %511 ], [ true, %523 ], [ true, %459 ], [ true, %526 ], [ true, %539 ], [ false, %449 ]
  %547 = add nsw i64 %545, %446
  %548 = inttoptr i64 %547 to ptr
  %549 = load i32, ptr %548, align 4
  %550 = lshr i32 %549, 1
  %551 = zext nneg i32 %550 to i64
  %552 = add nsw i64 %545, %544
  %553 = inttoptr i64 %552 to ptr
  %554 = load i32, ptr %553, align 4
  %555 = lshr i32 %554, 1
  %556 = icmp eq i32 %550, %555
  br i1 %556, label %560, label %557
557:
  %558 = zext nneg i32 %555 to i64
  %559 = sub nsw i64 %551, %558
  br label %967
560:
  br i1 %546, label %561, label %564
561:
  %562 = add i64 %547, 4
  %563 = add i64 %552, 4
  br label %573
564:
  %565 = add nsw i64 %547, 8
  %566 = add nsw i64 %552, 8
  br label %620
567:
  %568 = sub nsw i64 %359, %358
  br label %967
569:
  %570 = shl i64 %640, 2
  %571 = add i64 %570, %565
  %572 = add i64 %570, %566
  br label %573
573:
  %574 = phi i64 [ %562, %561 ], [ %571, %569 ]
  %575 = phi i64 [ %563, %561 ], [ %572, %569 ]
  %576 = inttoptr i64 %575 to ptr
  %577 = load i32, ptr %576, align 4
  %578 = zext i32 %577 to i64
  %579 = inttoptr i64 %574 to ptr
  %580 = load i32, ptr %579, align 4
  %581 = zext i32 %580 to i64
  %582 = icmp eq i32 %580, %577
  br i1 %582, label %976, label %357
583:
  %584 = icmp samesign ult i64 %388, 7
  br i1 %584, label %585, label %588
585:
  %586 = getelementptr inbounds nuw i64, ptr @1, i64 %388
  %587 = load i64, ptr %586, align 8
  br label %588
588:
  %589 = phi i64 [ %587, %585 ], [ 2, %407 ], [ 0, %583 ]
  %590 = icmp eq i64 %408, %589
  br i1 %590, label %418, label %410
591:
  %592 = icmp samesign ult i64 %388, 7
  br i1 %592, label %593, label %596
593:
  %594 = getelementptr inbounds nuw i64, ptr @0, i64 %388
  %595 = load i64, ptr %594, align 8
  br label %596
596:
  %597 = phi i64 [ %595, %593 ], [ -2, %416 ], [ 0, %591 ]
  %598 = add nsw i64 %597, %417
  br label %967
599:
  %600 = shl nuw i64 %358, 32
  %601 = ashr i64 %600, 33
  br label %617
602:
  %603 = load i64, ptr %331, align 8
  %604 = add i64 %603, 200
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = lshr i64 %358, 8
  %608 = xor i64 %607, -1
  %609 = shl nsw i64 %608, 3
  %610 = add i64 %606, %609
  %611 = inttoptr i64 %610 to ptr
  %612 = load i64, ptr %611, align 8
  %613 = add nsw i64 %612, 40
  %614 = inttoptr i64 %613 to ptr
  %615 = load i32, ptr %614, align 4
  %616 = sext i32 %615 to i64
  br label %617
617:
  %618 = phi i64 [ %601, %599 ], [ %616, %602 ]
  %619 = sub nsw i64 %439, %618
  br label %967
620:
  %621 = phi i64 [ 0, %564 ], [ %637, %636 ]
  %622 = shl nsw i64 %621, 2
  %623 = add nsw i64 %622, %565
  %624 = add nsw i64 %622, %566
  %625 = inttoptr i64 %623 to ptr
  %626 = load <8 x i32>, ptr %625, align 4
  %627 = inttoptr i64 %624 to ptr
  %628 = load <8 x i32>, ptr %627, align 4
  %629 = icmp ne <8 x i32> %626, %628
  %630 = bitcast <8 x i1> %629 to i8
  %631 = icmp eq i8 %630, 0
  br i1 %631, label %636, label %632
632:
  %633 = tail call i8 @llvm.cttz.i8(i8 %630, i1 true)
  %634 = zext nneg i8 %633 to i64
  %635 = or disjoint i64 %621, %634
  br label %639
636:
  %637 = add nuw nsw i64 %621, 8
  %638 = icmp samesign ult i64 %637, %551
  br i1 %638, label %620, label %639
639:
  %640 = phi i64 [ %635, %632 ], [ %637, %636 ]
  %641 = icmp slt i64 %640, %551
  br i1 %641, label %569, label %567
642:
  %643 = shl nuw i64 %351, 32
  %644 = or disjoint i64 %643, %340
  %645 = xor i64 %644, -7046029254386353131
  %646 = zext i64 %645 to i128
  %647 = mul nuw i128 %646, 15485907386658061761
  %648 = lshr i128 %647, 64
  %649 = xor i128 %648, %647
  %650 = trunc i128 %649 to i64
  %651 = and i64 %650, 262128
  %652 = add nsw i64 %332, %651
  %653 = add i64 %652, 8
  %654 = inttoptr i64 %653 to ptr
  %655 = load i64, ptr %654, align 8
  %656 = inttoptr i64 %652 to ptr
  %657 = load i64, ptr %656, align 8
  %658 = and i64 %655, 4294967295
  %659 = icmp ne i64 %657, %644
  %660 = icmp ne i64 %658, 82
  %661 = or i1 %659, %660
  %662 = lshr i64 %655, 32
  %663 = icmp eq i64 %662, 0
  %664 = or i1 %663, %661
  br i1 %664, label %665, label %964
665:
  %666 = icmp eq i32 %339, %350
  br i1 %666, label %957, label %667
667:
  %668 = phi i64 [ %888, %883 ], [ %340, %665 ]
  %669 = phi i64 [ %891, %883 ], [ %351, %665 ]
  %670 = and i64 %669, 1
  %671 = and i64 %670, %668
  %672 = icmp eq i64 %671, 0
  br i1 %672, label %679, label %673
673:
  %674 = shl nuw i64 %668, 32
  %675 = ashr i64 %674, 33
  %676 = shl nuw i64 %669, 32
  %677 = ashr i64 %676, 33
  %678 = sub nsw i64 %675, %677
  br label %952
679:
  %680 = and i64 %668, 1
  %681 = icmp ne i64 %680, 0
  %682 = and i64 %668, 255
  %683 = icmp eq i64 %682, 10
  %684 = or i1 %681, %683
  %685 = and i64 %668, 2
  %686 = icmp eq i64 %685, 0
  %687 = and i64 %668, 4
  %688 = select i1 %686, i64 %687, i64 %682
  %689 = select i1 %684, i64 1, i64 %688
  %690 = icmp ne i64 %670, 0
  %691 = and i64 %669, 255
  %692 = icmp eq i64 %691, 10
  %693 = or i1 %690, %692
  %694 = and i64 %669, 2
  %695 = icmp eq i64 %694, 0
  %696 = and i64 %669, 4
  %697 = select i1 %695, i64 %696, i64 %691
  %698 = select i1 %693, i64 1, i64 %697
  %699 = icmp ne i64 %689, %698
  %700 = icmp eq i64 %689, 1
  %701 = or i1 %700, %699
  br i1 %701, label %702, label %750
702:
  %703 = icmp eq i64 %689, %698
  %704 = icmp eq i64 %689, 14
  %705 = or i1 %704, %703
  %706 = icmp eq i64 %698, 14
  %707 = or i1 %706, %705
  br i1 %707, label %711, label %708
708:
  %709 = load i64, ptr %13, align 8
  %710 = or i64 %709, 1
  store i64 %710, ptr %13, align 8
  br label %711
711:
  br i1 %700, label %717, label %712
712:
  %713 = icmp samesign ult i64 %689, 7
  br i1 %713, label %714, label %717
714:
  %715 = getelementptr inbounds nuw i64, ptr @1, i64 %689
  %716 = load i64, ptr %715, align 8
  br label %717
717:
  %718 = phi i64 [ %716, %714 ], [ 2, %711 ], [ 0, %712 ]
  %719 = icmp eq i64 %698, 1
  br i1 %719, label %898, label %893
720:
  br i1 %700, label %726, label %721
721:
  %722 = icmp samesign ult i64 %689, 7
  br i1 %722, label %723, label %726
723:
  %724 = getelementptr inbounds nuw i64, ptr @1, i64 %689
  %725 = load i64, ptr %724, align 8
  br label %726
726:
  %727 = phi i64 [ %725, %723 ], [ 2, %720 ], [ 0, %721 ]
  br i1 %719, label %906, label %901
728:
  br i1 %700, label %747, label %750
729:
  %730 = shl nuw i64 %668, 32
  %731 = ashr i64 %730, 33
  br label %748
732:
  %733 = load i64, ptr %331, align 8
  %734 = add i64 %733, 200
  %735 = inttoptr i64 %734 to ptr
  %736 = load i64, ptr %735, align 8
  %737 = lshr i64 %668, 8
  %738 = xor i64 %737, -1
  %739 = shl nsw i64 %738, 3
  %740 = add i64 %736, %739
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = add nsw i64 %742, 40
  %744 = inttoptr i64 %743 to ptr
  %745 = load i32, ptr %744, align 4
  %746 = sext i32 %745 to i64
  br label %748
747:
  br i1 %681, label %729, label %732
748:
  %749 = phi i64 [ %731, %729 ], [ %746, %732 ]
  br i1 %690, label %909, label %912
750:
  br i1 %686, label %753, label %751
751:
  %752 = sub nsw i64 %668, %669
  br label %952
753:
  %754 = icmp eq i64 %689, 4
  %755 = load i64, ptr %331, align 8
  %756 = shl nuw nsw i64 %668, 1
  br i1 %754, label %759, label %757
757:
  %758 = shl nuw nsw i64 %669, 1
  br label %853
759:
  %760 = add i64 %755, 4
  %761 = add i64 %760, %756
  %762 = inttoptr i64 %761 to ptr
  %763 = load i32, ptr %762, align 4
  %764 = shl nuw nsw i64 %669, 1
  %765 = add i64 %760, %764
  %766 = inttoptr i64 %765 to ptr
  %767 = load i32, ptr %766, align 4
  %768 = icmp eq i32 %763, %767
  br i1 %768, label %853, label %769
769:
  %770 = add nsw i64 %755, %756
  %771 = add i64 %770, 4
  %772 = inttoptr i64 %771 to ptr
  %773 = load i32, ptr %772, align 4
  %774 = zext i32 %773 to i64
  %775 = shl nuw nsw i64 %774, 1
  %776 = add nsw i64 %775, %755
  %777 = add i64 %776, 4
  %778 = inttoptr i64 %777 to ptr
  %779 = load i32, ptr %778, align 4
  %780 = add nsw i64 %755, %764
  %781 = add i64 %780, 4
  %782 = inttoptr i64 %781 to ptr
  %783 = load i32, ptr %782, align 4
  %784 = zext i32 %783 to i64
  %785 = shl nuw nsw i64 %784, 1
  %786 = add nsw i64 %785, %755
  %787 = add i64 %786, 4
  %788 = inttoptr i64 %787 to ptr
  %789 = load i32, ptr %788, align 4
  %790 = icmp eq i32 %789, 6
  %791 = icmp eq i32 %779, 6
  %792 = and i1 %791, %790
  br i1 %792, label %853, label %793
793:
  %794 = inttoptr i64 %786 to ptr
  %795 = load i32, ptr %794, align 4
  %796 = icmp ult i32 %795, 2
  br i1 %796, label %821, label %797
797:
  %798 = and i64 %668, 5
  %799 = icmp eq i64 %798, 4
  br i1 %799, label %800, label %814
800:
  %801 = inttoptr i64 %770 to ptr
  %802 = load i32, ptr %801, align 4
  %803 = and i32 %802, 1
  %804 = icmp eq i32 %803, 0
  br i1 %804, label %814, label %805
805:
  %806 = xor i32 %802, %795
  %807 = icmp ult i32 %806, 2
  br i1 %807, label %808, label %821
808:
  %809 = add nsw i64 %786, 8
  %810 = inttoptr i64 %809 to ptr
  %811 = load i32, ptr %810, align 4
  %812 = and i32 %811, 1
  %813 = icmp eq i32 %812, 0
  br i1 %813, label %849, label %821
814:
  %815 = add nsw i64 %776, 8
  %816 = inttoptr i64 %815 to ptr
  %817 = load i32, ptr %816, align 4
  %818 = and i32 %817, 255
  %819 = icmp ne i32 %818, 6
  %820 = or i1 %790, %819
  br i1 %820, label %821, label %849
821:
  %822 = inttoptr i64 %776 to ptr
  %823 = load i32, ptr %822, align 4
  %824 = icmp ult i32 %823, 2
  br i1 %824, label %853, label %825
825:
  %826 = and i64 %669, 7
  %827 = icmp eq i64 %826, 4
  br i1 %827, label %828, label %842
828:
  %829 = inttoptr i64 %780 to ptr
  %830 = load i32, ptr %829, align 4
  %831 = and i32 %830, 1
  %832 = icmp eq i32 %831, 0
  br i1 %832, label %842, label %833
833:
  %834 = xor i32 %830, %823
  %835 = icmp ult i32 %834, 2
  br i1 %835, label %836, label %853
836:
  %837 = add nsw i64 %776, 8
  %838 = inttoptr i64 %837 to ptr
  %839 = load i32, ptr %838, align 4
  %840 = and i32 %839, 1
  %841 = icmp eq i32 %840, 0
  br i1 %841, label %849, label %853
842:
  %843 = add nsw i64 %786, 8
  %844 = inttoptr i64 %843 to ptr
  %845 = load i32, ptr %844, align 4
  %846 = and i32 %845, 255
  %847 = icmp ne i32 %846, 6
  %848 = or i1 %791, %847
  br i1 %848, label %853, label %849
849:
  %850 = load i64, ptr %13, align 8
  %851 = or i64 %850, 1
  store i64 %851, ptr %13, align 8
  %852 = load i64, ptr %331, align 8
  br label %853
853:
  %854 = phi i64 [ %758, %757 ], [ %764, %842 ], [ %764, %821 ], [ %764, %833 ], [ %764, %769 ], [ %764, %836 ], [ %764, %849 ], [ %764, %759 ]
  %855 = phi i64 [ %755, %757 ], [ %755, %842 ], [ %755, %821 ], [ %755, %833 ], [ %755, %769 ], [ %755, %836 ], [ %852, %849 ], [ %755, %759 ]
  %856 = phi i1 [ false, %757 ], [ true, %842 ], [ true, %821 ], [ true, %833 ], [ true, %769 ], [ true, %836 ], [ true, %849 ], [ false, %759 ]
  %857 = add nsw i64 %855, %756
  %858 = inttoptr i64 %857 to ptr
  %859 = load i32, ptr %858, align 4
  %860 = lshr i32 %859, 1
  %861 = zext nneg i32 %860 to i64
  %862 = add nsw i64 %855, %854
  %863 = inttoptr i64 %862 to ptr
  %864 = load i32, ptr %863, align 4
  %865 = lshr i32 %864, 1
  %866 = icmp eq i32 %860, %865
  br i1 %866, label %870, label %867
867:
  %868 = zext nneg i32 %865 to i64
  %869 = sub nsw i64 %861, %868
  br label %952
870:
  br i1 %856, label %871, label %874
871:
  %872 = add i64 %857, 4
  %873 = add i64 %862, 4
  br label %883
874:
  %875 = add nsw i64 %857, 8
  %876 = add nsw i64 %862, 8
  br label %930
877:
  %878 = sub nsw i64 %668, %669
  br label %952
879:
  %880 = shl i64 %950, 2
  %881 = add i64 %880, %875
  %882 = add i64 %880, %876
  br label %883
883:
  %884 = phi i64 [ %873, %871 ], [ %882, %879 ]
  %885 = phi i64 [ %872, %871 ], [ %881, %879 ]
  %886 = inttoptr i64 %885 to ptr
  %887 = load i32, ptr %886, align 4
  %888 = zext i32 %887 to i64
  %889 = inttoptr i64 %884 to ptr
  %890 = load i32, ptr %889, align 4
  %891 = zext i32 %890 to i64
  %892 = icmp eq i32 %887, %890
  br i1 %892, label %957, label %667
893:
  %894 = icmp samesign ult i64 %698, 7
  br i1 %894, label %895, label %898
895:
  %896 = getelementptr inbounds nuw i64, ptr @1, i64 %698
  %897 = load i64, ptr %896, align 8
  br label %898
898:
  %899 = phi i64 [ %897, %895 ], [ 2, %717 ], [ 0, %893 ]
  %900 = icmp eq i64 %718, %899
  br i1 %900, label %728, label %720
901:
  %902 = icmp samesign ult i64 %698, 7
  br i1 %902, label %903, label %906
903:
  %904 = getelementptr inbounds nuw i64, ptr @0, i64 %698
  %905 = load i64, ptr %904, align 8
  br label %906
906:
  %907 = phi i64 [ %905, %903 ], [ -2, %726 ], [ 0, %901 ]
  %908 = add nsw i64 %907, %727
  br label %952
909:
  %910 = shl nuw i64 %669, 32
  %911 = ashr i64 %910, 33
  br label %927
912:
  %913 = load i64, ptr %331, align 8
  %914 = add i64 %913, 200
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = lshr i64 %669, 8
  %918 = xor i64 %917, -1
  %919 = shl nsw i64 %918, 3
  %920 = add i64 %916, %919
  %921 = inttoptr i64 %920 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = add nsw i64 %922, 40
  %924 = inttoptr i64 %923 to ptr
  %925 = load i32, ptr %924, align 4
  %926 = sext i32 %925 to i64
  br label %927
927:
  %928 = phi i64 [ %911, %909 ], [ %926, %912 ]
  %929 = sub nsw i64 %749, %928
  br label %952
930:
  %931 = phi i64 [ 0, %874 ], [ %947, %946 ]
  %932 = shl nsw i64 %931, 2
  %933 = add nsw i64 %932, %875
  %934 = add nsw i64 %932, %876
  %935 = inttoptr i64 %933 to ptr
  %936 = load <8 x i32>, ptr %935, align 4
  %937 = inttoptr i64 %934 to ptr
  %938 = load <8 x i32>, ptr %937, align 4
  %939 = icmp ne <8 x i32> %936, %938
  %940 = bitcast <8 x i1> %939 to i8
  %941 = icmp eq i8 %940, 0
  br i1 %941, label %946, label %942
942:
  %943 = tail call i8 @llvm.cttz.i8(i8 %940, i1 true)
  %944 = zext nneg i8 %943 to i64
  %945 = or disjoint i64 %931, %944
  br label %949
946:
  %947 = add nuw nsw i64 %931, 8
  %948 = icmp samesign ult i64 %947, %861
  br i1 %948, label %930, label %949
949:
  %950 = phi i64 [ %945, %942 ], [ %947, %946 ]
  %951 = icmp slt i64 %950, %861
  br i1 %951, label %879, label %877
952:
  %953 = phi i64 [ %678, %673 ], [ %908, %906 ], [ %929, %927 ], [ %752, %751 ], [ %869, %867 ], [ %878, %877 ]
  %954 = freeze i64 %953
  %955 = icmp slt i64 %954, 0
  %956 = select i1 %955, i64 258, i64 2
  br label %957
957:
  %958 = phi i64 [ %956, %952 ], [ 2, %665 ], [ 2, %883 ]
  %959 = load i64, ptr %13, align 8
  %960 = icmp eq i64 %959, 0
  br i1 %960, label %961, label %964
961:
  store i64 %644, ptr %656, align 8
  %962 = shl nuw nsw i64 %958, 32
  %963 = or disjoint i64 %962, 82
  store i64 %963, ptr %654, align 8
  br label %964
964:
  %965 = phi i64 [ %662, %642 ], [ %958, %961 ], [ %958, %957 ]
  %966 = icmp eq i64 %965, 258
  br i1 %966, label %970, label %976
967:
  %968 = phi i64 [ %368, %363 ], [ %598, %596 ], [ %619, %617 ], [ %442, %441 ], [ %559, %557 ], [ %568, %567 ]
  %969 = icmp sgt i64 %968, -1
  br i1 %969, label %976, label %970
970:
  %971 = load i32, ptr %349, align 4
  %972 = shl i64 %345, 2
  %973 = add i64 %972, %2
  %974 = inttoptr i64 %973 to ptr
  store i32 %971, ptr %974, align 4
  %975 = icmp sgt i64 %346, %342
  br i1 %975, label %344, label %976
976:
  %977 = phi i64 [ %334, %333 ], [ %345, %573 ], [ %345, %967 ], [ %346, %970 ], [ %345, %355 ], [ %345, %964 ]
  %978 = shl i64 %977, 2
  %979 = add i64 %978, %2
  %980 = inttoptr i64 %979 to ptr
  store i32 %339, ptr %980, align 4
  %981 = icmp eq i64 %335, %11
  br i1 %981, label %995, label %333
982:
  %983 = icmp slt i64 %988, %11
  br i1 %983, label %984, label %1016
984:
  %985 = phi i64 [ %986, %982 ], [ %999, %997 ]
  %986 = phi i64 [ %985, %982 ], [ %2, %997 ]
  %987 = phi i64 [ %988, %982 ], [ 12, %997 ]
  %988 = shl nsw i64 %987, 1
  %989 = srem i64 %11, %988
  %990 = icmp ne i64 %989, 0
  %991 = sdiv i64 %11, %988
  %992 = zext i1 %990 to i64
  %993 = add nsw i64 %991, %992
  %994 = icmp sgt i64 %993, 0
  br i1 %994, label %1000, label %982
995:
  %996 = icmp sgt i64 %11, 12
  br i1 %996, label %997, label %1016
997:
  %998 = and i64 %10, -4
  %999 = add nsw i64 %998, %2
  br label %984
1000:
  %1001 = phi i64 [ %1003, %1000 ], [ %993, %984 ]
  %1002 = phi i64 [ %1004, %1000 ], [ 0, %984 ]
  %1003 = add nsw i64 %1001, -1
  %1004 = add i64 %1002, %988
  %1005 = add nsw i64 %1002, %987
  %1006 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1005)
  %1007 = shl nsw i64 %1006, 2
  %1008 = add nsw i64 %1007, %986
  %1009 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1004)
  %1010 = shl nsw i64 %1009, 2
  %1011 = add nsw i64 %1010, %986
  %1012 = shl nsw i64 %1002, 2
  %1013 = add nsw i64 %1012, %986
  %1014 = add nsw i64 %1012, %985
  call fastcc void @merge_items_4(ptr %6, i64 %1, i64 %1013, i64 %1008, i64 %1008, i64 %1011, i64 %1014)
  %1015 = icmp samesign ugt i64 %1001, 1
  br i1 %1015, label %1000, label %982
1016:
  %1017 = phi i64 [ %2, %323 ], [ %2, %325 ], [ %2, %995 ], [ %985, %982 ], [ %2, %315 ]
  %1018 = icmp eq i64 %3, 0
  br i1 %1018, label %1020, label %1019
1019:
  store i64 %14, ptr %13, align 8
  br label %1020
1020:
  %1021 = icmp slt i64 %11, 1
  br i1 %1021, label %1049, label %1022
1022:
  %1023 = add i64 %2, -4
  br label %1038
1024:
  %1025 = shl i64 %1039, 2
  %1026 = add i64 %1023, %1025
  %1027 = inttoptr i64 %1026 to ptr
  %1028 = load i32, ptr %1027, align 4
  %1029 = icmp eq i32 %1028, %1045
  br i1 %1029, label %1035, label %1030
1030:
  %1031 = phi i64 [ %1025, %1024 ], [ 0, %1038 ]
  %1032 = add i64 %1031, %2
  %1033 = inttoptr i64 %1032 to ptr
  store i32 %1045, ptr %1033, align 4
  %1034 = add nsw i64 %1039, 1
  br label %1035
1035:
  %1036 = phi i64 [ %1034, %1030 ], [ %1039, %1024 ]
  %1037 = icmp eq i64 %1041, %11
  br i1 %1037, label %1047, label %1038
1038:
  %1039 = phi i64 [ 0, %1022 ], [ %1036, %1035 ]
  %1040 = phi i64 [ 0, %1022 ], [ %1041, %1035 ]
  %1041 = add nuw nsw i64 %1040, 1
  %1042 = shl i64 %1040, 2
  %1043 = add i64 %1042, %1017
  %1044 = inttoptr i64 %1043 to ptr
  %1045 = load i32, ptr %1044, align 4
  %1046 = icmp eq i64 %1039, 0
  br i1 %1046, label %1030, label %1024
1047:
  %1048 = shl nsw i64 %1036, 2
  br label %1049
1049:
  %1050 = phi i64 [ 0, %1020 ], [ %1048, %1047 ]
  %1051 = add nsw i64 %1050, %2
  store i64 %1051, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %1, i64 %2, i64 0)
  %1052 = load i64, ptr %5, align 8
  store i64 %1052, ptr %0, align 8
  ret void
}
define internal fastcc void @intern_distinct_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = icmp slt i64 %4, 1
  br i1 %7, label %35, label %8
8:
  %9 = add i64 %2, -4
  br label %24
10:
  %11 = shl i64 %25, 2
  %12 = add i64 %9, %11
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = icmp eq i32 %14, %31
  br i1 %15, label %21, label %16
16:
  %17 = phi i64 [ %11, %10 ], [ 0, %24 ]
  %18 = add i64 %17, %2
  %19 = inttoptr i64 %18 to ptr
  store i32 %31, ptr %19, align 4
  %20 = add nsw i64 %25, 1
  br label %21
21:
  %22 = phi i64 [ %20, %16 ], [ %25, %10 ]
  %23 = icmp eq i64 %27, %4
  br i1 %23, label %33, label %24
24:
  %25 = phi i64 [ 0, %8 ], [ %22, %21 ]
  %26 = phi i64 [ 0, %8 ], [ %27, %21 ]
  %27 = add nuw nsw i64 %26, 1
  %28 = shl i64 %26, 2
  %29 = add i64 %28, %3
  %30 = inttoptr i64 %29 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = icmp eq i64 %25, 0
  br i1 %32, label %16, label %10
33:
  %34 = shl nsw i64 %22, 2
  br label %35
35:
  %36 = phi i64 [ 0, %5 ], [ %34, %33 ]
  %37 = add nsw i64 %36, %2
  %38 = add i64 %1, 48
  %39 = inttoptr i64 %38 to ptr
  store i64 %37, ptr %39, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @intern_5(ptr %6, i64 %1, i64 %2, i64 0)
  %40 = load i64, ptr %6, align 8
  store i64 %40, ptr %0, align 8
  ret void
}
define internal fastcc void @merge_items_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp slt i64 %2, %3
  %9 = icmp slt i64 %4, %5
  %10 = select i1 %8, i1 true, i1 %9
  br i1 %10, label %11, label %667
11:
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = add nsw i64 %1, 35652096
  br label %17
17:
  %18 = phi i1 [ %8, %11 ], [ %664, %660 ]
  %19 = phi i64 [ %6, %11 ], [ %663, %660 ]
  %20 = phi i64 [ %4, %11 ], [ %661, %660 ]
  %21 = phi i64 [ %2, %11 ], [ %662, %660 ]
  %22 = icmp eq i64 %20, %5
  br i1 %22, label %23, label %25
23:
  %24 = inttoptr i64 %21 to ptr
  br label %651
25:
  %26 = inttoptr i64 %20 to ptr
  br i1 %18, label %27, label %656
27:
  %28 = load i32, ptr %26, align 4
  %29 = zext i32 %28 to i64
  %30 = inttoptr i64 %21 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = zext i32 %31 to i64
  %33 = or i64 %32, %29
  %34 = and i64 %33, 3
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %323, label %36
36:
  %37 = icmp eq i32 %28, %31
  br i1 %37, label %651, label %38
38:
  %39 = phi i64 [ %259, %254 ], [ %32, %36 ]
  %40 = phi i64 [ %262, %254 ], [ %29, %36 ]
  %41 = and i64 %40, 1
  %42 = and i64 %41, %39
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %50, label %44
44:
  %45 = shl nuw i64 %40, 32
  %46 = ashr i64 %45, 33
  %47 = shl nuw i64 %39, 32
  %48 = ashr i64 %47, 33
  %49 = sub nsw i64 %46, %48
  br label %648
50:
  %51 = icmp ne i64 %41, 0
  %52 = and i64 %40, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %40, 2
  %56 = icmp eq i64 %55, 0
  %57 = and i64 %40, 4
  %58 = select i1 %56, i64 %57, i64 %52
  %59 = select i1 %54, i64 1, i64 %58
  %60 = and i64 %39, 1
  %61 = icmp ne i64 %60, 0
  %62 = and i64 %39, 255
  %63 = icmp eq i64 %62, 10
  %64 = or i1 %61, %63
  %65 = and i64 %39, 2
  %66 = icmp eq i64 %65, 0
  %67 = and i64 %39, 4
  %68 = select i1 %66, i64 %67, i64 %62
  %69 = select i1 %64, i64 1, i64 %68
  %70 = icmp ne i64 %59, %69
  %71 = icmp eq i64 %59, 1
  %72 = or i1 %71, %70
  br i1 %72, label %73, label %121
73:
  %74 = icmp eq i64 %59, %69
  %75 = icmp eq i64 %59, 14
  %76 = or i1 %75, %74
  %77 = icmp eq i64 %69, 14
  %78 = or i1 %77, %76
  br i1 %78, label %82, label %79
79:
  %80 = load i64, ptr %13, align 8
  %81 = or i64 %80, 1
  store i64 %81, ptr %13, align 8
  br label %82
82:
  br i1 %71, label %88, label %83
83:
  %84 = icmp samesign ult i64 %59, 7
  br i1 %84, label %85, label %88
85:
  %86 = getelementptr inbounds nuw i64, ptr @1, i64 %59
  %87 = load i64, ptr %86, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %85 ], [ 2, %82 ], [ 0, %83 ]
  %90 = icmp eq i64 %69, 1
  br i1 %90, label %269, label %264
91:
  br i1 %71, label %97, label %92
92:
  %93 = icmp samesign ult i64 %59, 7
  br i1 %93, label %94, label %97
94:
  %95 = getelementptr inbounds nuw i64, ptr @1, i64 %59
  %96 = load i64, ptr %95, align 8
  br label %97
97:
  %98 = phi i64 [ %96, %94 ], [ 2, %91 ], [ 0, %92 ]
  br i1 %90, label %277, label %272
99:
  br i1 %71, label %118, label %121
100:
  %101 = shl nuw i64 %40, 32
  %102 = ashr i64 %101, 33
  br label %119
103:
  %104 = load i64, ptr %15, align 8
  %105 = add i64 %104, 200
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = lshr i64 %40, 8
  %109 = xor i64 %108, -1
  %110 = shl nsw i64 %109, 3
  %111 = add i64 %107, %110
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add nsw i64 %113, 40
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = sext i32 %116 to i64
  br label %119
118:
  br i1 %51, label %100, label %103
119:
  %120 = phi i64 [ %102, %100 ], [ %117, %103 ]
  br i1 %61, label %280, label %283
121:
  br i1 %56, label %124, label %122
122:
  %123 = sub nsw i64 %40, %39
  br label %648
124:
  %125 = icmp eq i64 %59, 4
  %126 = load i64, ptr %15, align 8
  %127 = shl nuw nsw i64 %40, 1
  br i1 %125, label %130, label %128
128:
  %129 = shl nuw nsw i64 %39, 1
  br label %224
130:
  %131 = add i64 %126, 4
  %132 = add i64 %131, %127
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = shl nuw nsw i64 %39, 1
  %136 = add i64 %131, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp eq i32 %134, %138
  br i1 %139, label %224, label %140
140:
  %141 = add nsw i64 %126, %127
  %142 = add i64 %141, 4
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  %146 = shl nuw nsw i64 %145, 1
  %147 = add nsw i64 %146, %126
  %148 = add i64 %147, 4
  %149 = inttoptr i64 %148 to ptr
  %150 = load i32, ptr %149, align 4
  %151 = add nsw i64 %126, %135
  %152 = add i64 %151, 4
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = zext i32 %154 to i64
  %156 = shl nuw nsw i64 %155, 1
  %157 = add nsw i64 %156, %126
  %158 = add i64 %157, 4
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = icmp eq i32 %160, 6
  %162 = icmp eq i32 %150, 6
  %163 = and i1 %162, %161
  br i1 %163, label %224, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %192, label %168
168:
  %169 = and i64 %40, 5
  %170 = icmp eq i64 %169, 4
  br i1 %170, label %171, label %185
171:
  %172 = inttoptr i64 %141 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %185, label %176
176:
  %177 = xor i32 %173, %166
  %178 = icmp ult i32 %177, 2
  br i1 %178, label %179, label %192
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %220, label %192
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = and i32 %188, 255
  %190 = icmp ne i32 %189, 6
  %191 = or i1 %190, %161
  br i1 %191, label %192, label %220
192:
  %193 = inttoptr i64 %147 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = icmp ult i32 %194, 2
  br i1 %195, label %224, label %196
196:
  %197 = and i64 %39, 7
  %198 = icmp eq i64 %197, 4
  br i1 %198, label %199, label %213
199:
  %200 = inttoptr i64 %151 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = and i32 %201, 1
  %203 = icmp eq i32 %202, 0
  br i1 %203, label %213, label %204
204:
  %205 = xor i32 %201, %194
  %206 = icmp ult i32 %205, 2
  br i1 %206, label %207, label %224
207:
  %208 = add nsw i64 %147, 8
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = and i32 %210, 1
  %212 = icmp eq i32 %211, 0
  br i1 %212, label %220, label %224
213:
  %214 = add nsw i64 %157, 8
  %215 = inttoptr i64 %214 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = and i32 %216, 255
  %218 = icmp ne i32 %217, 6
  %219 = or i1 %218, %162
  br i1 %219, label %224, label %220
220:
  %221 = load i64, ptr %13, align 8
  %222 = or i64 %221, 1
  store i64 %222, ptr %13, align 8
  %223 = load i64, ptr %15, align 8
  br label %224
224:
  %225 = phi i64 [ %129, %128 ], [ %135, %213 ], [ %135, %192 ], [ %135, %204 ], [ %135, %140 ], [ %135, %207 ], [ %135, %220 ], [ %135, %130 ]
  %226 = phi i64 [ %126, %128 ], [ %126, %213 ], [ %126, %192 ], [ %126, %204 ], [ %126, %140 ], [ %126, %207 ], [ %223, %220 ], [ %126, %130 ]
  %227 = phi i1 [ false, %128 ], [ true, %213 ], [ true, %192 ], [ true, %204 ], [ true, %140 ], [ true, %207 ], [ true, %220 ], [ false, %130 ]
  %228 = add nsw i64 %226, %127
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = lshr i32 %230, 1
  %232 = zext nneg i32 %231 to i64
  %233 = add nsw i64 %226, %225
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = lshr i32 %235, 1
  %237 = icmp eq i32 %231, %236
  br i1 %237, label %241, label %238
238:
  %239 = zext nneg i32 %236 to i64
  %240 = sub nsw i64 %232, %239
  br label %648
241:
  br i1 %227, label %242, label %245
242:
  %243 = add i64 %228, 4
  %244 = add i64 %233, 4
  br label %254
245:
  %246 = add nsw i64 %228, 8
  %247 = add nsw i64 %233, 8
  br label %301
248:
  %249 = sub nsw i64 %40, %39
  br label %648
250:
  %251 = shl i64 %321, 2
  %252 = add i64 %251, %246
  %253 = add i64 %251, %247
  br label %254
254:
  %255 = phi i64 [ %243, %242 ], [ %252, %250 ]
  %256 = phi i64 [ %244, %242 ], [ %253, %250 ]
  %257 = inttoptr i64 %256 to ptr
  %258 = load i32, ptr %257, align 4
  %259 = zext i32 %258 to i64
  %260 = inttoptr i64 %255 to ptr
  %261 = load i32, ptr %260, align 4
  %262 = zext i32 %261 to i64
  %263 = icmp eq i32 %261, %258
  br i1 %263, label %651, label %38
264:
  %265 = icmp samesign ult i64 %69, 7
  br i1 %265, label %266, label %269
266:
  %267 = getelementptr inbounds nuw i64, ptr @1, i64 %69
  %268 = load i64, ptr %267, align 8
  br label %269
269:
  %270 = phi i64 [ %268, %266 ], [ 2, %88 ], [ 0, %264 ]
  %271 = icmp eq i64 %89, %270
  br i1 %271, label %99, label %91
272:
  %273 = icmp samesign ult i64 %69, 7
  br i1 %273, label %274, label %277
274:
  %275 = getelementptr inbounds nuw i64, ptr @0, i64 %69
  %276 = load i64, ptr %275, align 8
  br label %277
277:
  %278 = phi i64 [ %276, %274 ], [ -2, %97 ], [ 0, %272 ]
  %279 = add nsw i64 %278, %98
  br label %648
280:
  %281 = shl nuw i64 %39, 32
  %282 = ashr i64 %281, 33
  br label %298
283:
  %284 = load i64, ptr %15, align 8
  %285 = add i64 %284, 200
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = lshr i64 %39, 8
  %289 = xor i64 %288, -1
  %290 = shl nsw i64 %289, 3
  %291 = add i64 %287, %290
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = add nsw i64 %293, 40
  %295 = inttoptr i64 %294 to ptr
  %296 = load i32, ptr %295, align 4
  %297 = sext i32 %296 to i64
  br label %298
298:
  %299 = phi i64 [ %282, %280 ], [ %297, %283 ]
  %300 = sub nsw i64 %120, %299
  br label %648
301:
  %302 = phi i64 [ 0, %245 ], [ %318, %317 ]
  %303 = shl nsw i64 %302, 2
  %304 = add nsw i64 %303, %246
  %305 = add nsw i64 %303, %247
  %306 = inttoptr i64 %304 to ptr
  %307 = load <8 x i32>, ptr %306, align 4
  %308 = inttoptr i64 %305 to ptr
  %309 = load <8 x i32>, ptr %308, align 4
  %310 = icmp ne <8 x i32> %307, %309
  %311 = bitcast <8 x i1> %310 to i8
  %312 = icmp eq i8 %311, 0
  br i1 %312, label %317, label %313
313:
  %314 = tail call i8 @llvm.cttz.i8(i8 %311, i1 true)
  %315 = zext nneg i8 %314 to i64
  %316 = or disjoint i64 %302, %315
  br label %320
317:
  %318 = add nuw nsw i64 %302, 8
  %319 = icmp samesign ult i64 %318, %232
  br i1 %319, label %301, label %320
320:
  %321 = phi i64 [ %316, %313 ], [ %318, %317 ]
  %322 = icmp slt i64 %321, %232
  br i1 %322, label %250, label %248
323:
  %324 = shl nuw i64 %32, 32
  %325 = or disjoint i64 %324, %29
  %326 = xor i64 %325, -7046029254386353131
  %327 = zext i64 %326 to i128
  %328 = mul nuw i128 %327, 15485907386658061761
  %329 = lshr i128 %328, 64
  %330 = xor i128 %329, %328
  %331 = trunc i128 %330 to i64
  %332 = and i64 %331, 262128
  %333 = add nsw i64 %16, %332
  %334 = add i64 %333, 8
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = inttoptr i64 %333 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = and i64 %336, 4294967295
  %340 = icmp ne i64 %338, %325
  %341 = icmp ne i64 %339, 82
  %342 = or i1 %340, %341
  %343 = lshr i64 %336, 32
  %344 = icmp eq i64 %343, 0
  %345 = or i1 %344, %342
  br i1 %345, label %346, label %645
346:
  %347 = icmp eq i32 %28, %31
  br i1 %347, label %638, label %348
348:
  %349 = phi i64 [ %569, %564 ], [ %29, %346 ]
  %350 = phi i64 [ %572, %564 ], [ %32, %346 ]
  %351 = and i64 %350, 1
  %352 = and i64 %351, %349
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %360, label %354
354:
  %355 = shl nuw i64 %349, 32
  %356 = ashr i64 %355, 33
  %357 = shl nuw i64 %350, 32
  %358 = ashr i64 %357, 33
  %359 = sub nsw i64 %356, %358
  br label %633
360:
  %361 = and i64 %349, 1
  %362 = icmp ne i64 %361, 0
  %363 = and i64 %349, 255
  %364 = icmp eq i64 %363, 10
  %365 = or i1 %362, %364
  %366 = and i64 %349, 2
  %367 = icmp eq i64 %366, 0
  %368 = and i64 %349, 4
  %369 = select i1 %367, i64 %368, i64 %363
  %370 = select i1 %365, i64 1, i64 %369
  %371 = icmp ne i64 %351, 0
  %372 = and i64 %350, 255
  %373 = icmp eq i64 %372, 10
  %374 = or i1 %371, %373
  %375 = and i64 %350, 2
  %376 = icmp eq i64 %375, 0
  %377 = and i64 %350, 4
  %378 = select i1 %376, i64 %377, i64 %372
  %379 = select i1 %374, i64 1, i64 %378
  %380 = icmp ne i64 %370, %379
  %381 = icmp eq i64 %370, 1
  %382 = or i1 %380, %381
  br i1 %382, label %383, label %431
383:
  %384 = icmp eq i64 %370, %379
  %385 = icmp eq i64 %370, 14
  %386 = or i1 %384, %385
  %387 = icmp eq i64 %379, 14
  %388 = or i1 %387, %386
  br i1 %388, label %392, label %389
389:
  %390 = load i64, ptr %13, align 8
  %391 = or i64 %390, 1
  store i64 %391, ptr %13, align 8
  br label %392
392:
  br i1 %381, label %398, label %393
393:
  %394 = icmp samesign ult i64 %370, 7
  br i1 %394, label %395, label %398
395:
  %396 = getelementptr inbounds nuw i64, ptr @1, i64 %370
  %397 = load i64, ptr %396, align 8
  br label %398
398:
  %399 = phi i64 [ %397, %395 ], [ 2, %392 ], [ 0, %393 ]
  %400 = icmp eq i64 %379, 1
  br i1 %400, label %579, label %574
401:
  br i1 %381, label %407, label %402
402:
  %403 = icmp samesign ult i64 %370, 7
  br i1 %403, label %404, label %407
404:
  %405 = getelementptr inbounds nuw i64, ptr @1, i64 %370
  %406 = load i64, ptr %405, align 8
  br label %407
407:
  %408 = phi i64 [ %406, %404 ], [ 2, %401 ], [ 0, %402 ]
  br i1 %400, label %587, label %582
409:
  br i1 %381, label %428, label %431
410:
  %411 = shl nuw i64 %349, 32
  %412 = ashr i64 %411, 33
  br label %429
413:
  %414 = load i64, ptr %15, align 8
  %415 = add i64 %414, 200
  %416 = inttoptr i64 %415 to ptr
  %417 = load i64, ptr %416, align 8
  %418 = lshr i64 %349, 8
  %419 = xor i64 %418, -1
  %420 = shl nsw i64 %419, 3
  %421 = add i64 %417, %420
  %422 = inttoptr i64 %421 to ptr
  %423 = load i64, ptr %422, align 8
  %424 = add nsw i64 %423, 40
  %425 = inttoptr i64 %424 to ptr
  %426 = load i32, ptr %425, align 4
  %427 = sext i32 %426 to i64
  br label %429
428:
  br i1 %362, label %410, label %413
429:
  %430 = phi i64 [ %412, %410 ], [ %427, %413 ]
  br i1 %371, label %590, label %593
431:
  br i1 %367, label %434, label %432
432:
  %433 = sub nsw i64 %349, %350
  br label %633
434:
  %435 = icmp eq i64 %370, 4
  %436 = load i64, ptr %15, align 8
  %437 = shl nuw nsw i64 %349, 1
  br i1 %435, label %440, label %438
438:
  %439 = shl nuw nsw i64 %350, 1
  br label %534
440:
  %441 = add i64 %436, 4
  %442 = add i64 %441, %437
  %443 = inttoptr i64 %442 to ptr
  %444 = load i32, ptr %443, align 4
  %445 = shl nuw nsw i64 %350, 1
  %446 = add i64 %441, %445
  %447 = inttoptr i64 %446 to ptr
  %448 = load i32, ptr %447, align 4
  %449 = icmp eq i32 %444, %448
  br i1 %449, label %534, label %450
450:
  %451 = add nsw i64 %436, %437
  %452 = add i64 %451, 4
  %453 = inttoptr i64 %452 to ptr
  %454 = load i32, ptr %453, align 4
  %455 = zext i32 %454 to i64
  %456 = shl nuw nsw i64 %455, 1
  %457 = add nsw i64 %456, %436
  %458 = add i64 %457, 4
  %459 = inttoptr i64 %458 to ptr
  %460 = load i32, ptr %459, align 4
  %461 = add nsw i64 %436, %445
  %462 = add i64 %461, 4
  %463 = inttoptr i64 %462 to ptr
  %464 = load i32, ptr %463, align 4
  %465 = zext i32 %464 to i64
  %466 = shl nuw nsw i64 %465, 1
  %467 = add nsw i64 %466, %436
  %468 = add i64 %467, 4
  %469 = inttoptr i64 %468 to ptr
  %470 = load i32, ptr %469, align 4
  %471 = icmp eq i32 %470, 6
  %472 = icmp eq i32 %460, 6
  %473 = and i1 %472, %471
  br i1 %473, label %534, label %474
474:
  %475 = inttoptr i64 %467 to ptr
  %476 = load i32, ptr %475, align 4
  %477 = icmp ult i32 %476, 2
  br i1 %477, label %502, label %478
478:
  %479 = and i64 %349, 5
  %480 = icmp eq i64 %479, 4
  br i1 %480, label %481, label %495
481:
  %482 = inttoptr i64 %451 to ptr
  %483 = load i32, ptr %482, align 4
  %484 = and i32 %483, 1
  %485 = icmp eq i32 %484, 0
  br i1 %485, label %495, label %486
486:
  %487 = xor i32 %483, %476
  %488 = icmp ult i32 %487, 2
  br i1 %488, label %489, label %502
489:
  %490 = add nsw i64 %467, 8
  %491 = inttoptr i64 %490 to ptr
  %492 = load i32, ptr %491, align 4
  %493 = and i32 %492, 1
  %494 = icmp eq i32 %493, 0
  br i1 %494, label %530, label %502
495:
  %496 = add nsw i64 %457, 8
  %497 = inttoptr i64 %496 to ptr
  %498 = load i32, ptr %497, align 4
  %499 = and i32 %498, 255
  %500 = icmp ne i32 %499, 6
  %501 = or i1 %500, %471
  br i1 %501, label %502, label %530
502:
  %503 = inttoptr i64 %457 to ptr
  %504 = load i32, ptr %503, align 4
  %505 = icmp ult i32 %504, 2
  br i1 %505, label %534, label %506
506:
  %507 = and i64 %350, 7
  %508 = icmp eq i64 %507, 4
  br i1 %508, label %509, label %523
509:
  %510 = inttoptr i64 %461 to ptr
  %511 = load i32, ptr %510, align 4
  %512 = and i32 %511, 1
  %513 = icmp eq i32 %512, 0
  br i1 %513, label %523, label %514
514:
  %515 = xor i32 %511, %504
  %516 = icmp ult i32 %515, 2
  br i1 %516, label %517, label %534
517:
  %518 = add nsw i64 %457, 8
  %519 = inttoptr i64 %518 to ptr
  %520 = load i32, ptr %519, align 4
  %521 = and i32 %520, 1
  %522 = icmp eq i32 %521, 0
  br i1 %522, label %530, label %534
523:
  %524 = add nsw i64 %467, 8
  %525 = inttoptr i64 %524 to ptr
  %526 = load i32, ptr %525, align 4
  %527 = and i32 %526, 255
  %528 = icmp ne i32 %527, 6
  %529 = or i1 %528, %472
  br i1 %529, label %534, label %530
530:
  %531 = load i64, ptr %13, align 8
  %532 = or i64 %531, 1
  store i64 %532, ptr %13, align 8
  %533 = load i64, ptr %15, align 8
  br label %534
534:
  %535 = phi i64 [ %439, %438 ], [ %445, %523 ], [ %445, %502 ], [ %445, %514 ], [ %445, %450 ], [ %445, %517 ], [ %445, %530 ], [ %445, %440 ]
  %536 = phi i64 [ %436, %438 ], [ %436, %523 ], [ %436, %502 ], [ %436, %514 ], [ %436, %450 ], [ %436, %517 ], [ %533, %530 ], [ %436, %440 ]
  %537 = phi i1 [ false, %438 ], [ true, %523 ], [ true, %502 ], [ true, %514 ], [ true, %450 ], [ true, %517 ], [ true, %530 ], [ false, %440 ]
  %538 = add nsw i64 %536, %437
  %539 = inttoptr i64 %538 to ptr
  %540 = load i32, ptr %539, align 4
  %541 = lshr i32 %540, 1
  %542 = zext nneg i32 %541 to i64
  %543 = add nsw i64 %536, %535
  %544 = inttoptr i64 %543 to ptr
  %545 = load i32, ptr %544, align 4
  %546 = lshr i32 %545, 1
  %547 = icmp eq i32 %541, %546
  br i1 %547, label %551, label %548
548:
  %549 = zext nneg i32 %546 to i64
  %550 = sub nsw i64 %542, %549
  br label %633
551:
  br i1 %537, label %552, label %555
552:
  %553 = add i64 %538, 4
  %554 = add i64 %543, 4
  br label %564
555:
  %556 = add nsw i64 %538, 8
  %557 = add nsw i64 %543, 8
  br label %611
558:
  %559 = sub nsw i64 %349, %350
  br label %633
560:
  %561 = shl i64 %631, 2
  %562 = add i64 %561, %556
  %563 = add i64 %561, %557
  br label %564
564:
  %565 = phi i64 [ %554, %552 ], [ %563, %560 ]
  %566 = phi i64 [ %553, %552 ], [ %562, %560 ]
  %567 = inttoptr i64 %566 to ptr
  %568 = load i32, ptr %567, align 4
  %569 = zext i32 %568 to i64
  %570 = inttoptr i64 %565 to ptr
  %571 = load i32, ptr %570, align 4
  %572 = zext i32 %571 to i64
  %573 = icmp eq i32 %568, %571
  br i1 %573, label %638, label %348
574:
  %575 = icmp samesign ult i64 %379, 7
  br i1 %575, label %576, label %579
576:
  %577 = getelementptr inbounds nuw i64, ptr @1, i64 %379
  %578 = load i64, ptr %577, align 8
  br label %579
579:
  %580 = phi i64 [ %578, %576 ], [ 2, %398 ], [ 0, %574 ]
  %581 = icmp eq i64 %399, %580
  br i1 %581, label %409, label %401
582:
  %583 = icmp samesign ult i64 %379, 7
  br i1 %583, label %584, label %587
584:
  %585 = getelementptr inbounds nuw i64, ptr @0, i64 %379
  %586 = load i64, ptr %585, align 8
  br label %587
587:
  %588 = phi i64 [ %586, %584 ], [ -2, %407 ], [ 0, %582 ]
  %589 = add nsw i64 %588, %408
  br label %633
590:
  %591 = shl nuw i64 %350, 32
  %592 = ashr i64 %591, 33
  br label %608
593:
  %594 = load i64, ptr %15, align 8
  %595 = add i64 %594, 200
  %596 = inttoptr i64 %595 to ptr
  %597 = load i64, ptr %596, align 8
  %598 = lshr i64 %350, 8
  %599 = xor i64 %598, -1
  %600 = shl nsw i64 %599, 3
  %601 = add i64 %597, %600
  %602 = inttoptr i64 %601 to ptr
  %603 = load i64, ptr %602, align 8
  %604 = add nsw i64 %603, 40
  %605 = inttoptr i64 %604 to ptr
  %606 = load i32, ptr %605, align 4
  %607 = sext i32 %606 to i64
  br label %608
608:
  %609 = phi i64 [ %592, %590 ], [ %607, %593 ]
  %610 = sub nsw i64 %430, %609
  br label %633
611:
  %612 = phi i64 [ 0, %555 ], [ %628, %627 ]
  %613 = shl nsw i64 %612, 2
  %614 = add nsw i64 %613, %556
  %615 = add nsw i64 %613, %557
  %616 = inttoptr i64 %614 to ptr
  %617 = load <8 x i32>, ptr %616, align 4
  %618 = inttoptr i64 %615 to ptr
  %619 = load <8 x i32>, ptr %618, align 4
  %620 = icmp ne <8 x i32> %617, %619
  %621 = bitcast <8 x i1> %620 to i8
  %622 = icmp eq i8 %621, 0
  br i1 %622, label %627, label %623
623:
  %624 = tail call i8 @llvm.cttz.i8(i8 %621, i1 true)
  %625 = zext nneg i8 %624 to i64
  %626 = or disjoint i64 %612, %625
  br label %630
627:
  %628 = add nuw nsw i64 %612, 8
  %629 = icmp samesign ult i64 %628, %542
  br i1 %629, label %611, label %630
630:
  %631 = phi i64 [ %626, %623 ], [ %628, %627 ]
  %632 = icmp slt i64 %631, %542
  br i1 %632, label %560, label %558
633:
  %634 = phi i64 [ %359, %354 ], [ %589, %587 ], [ %610, %608 ], [ %433, %432 ], [ %550, %548 ], [ %559, %558 ]
  %635 = freeze i64 %634
  %636 = icmp slt i64 %635, 0
  %637 = select i1 %636, i64 258, i64 2
  br label %638
638:
  %639 = phi i64 [ %637, %633 ], [ 2, %346 ], [ 2, %564 ]
  %640 = load i64, ptr %13, align 8
  %641 = icmp eq i64 %640, 0
  br i1 %641, label %642, label %645
642:
  store i64 %325, ptr %337, align 8
  %643 = shl nuw nsw i64 %639, 32
  %644 = or disjoint i64 %643, 82
  store i64 %644, ptr %335, align 8
  br label %645
645:
  %646 = phi i64 [ %343, %323 ], [ %639, %642 ], [ %639, %638 ]
  %647 = icmp eq i64 %646, 258
  br i1 %647, label %656, label %651
648:
  %649 = phi i64 [ %49, %44 ], [ %279, %277 ], [ %300, %298 ], [ %123, %122 ], [ %240, %238 ], [ %249, %248 ]
  %650 = icmp sgt i64 %649, -1
  br i1 %650, label %651, label %656
651:
  %652 = phi ptr [ %24, %23 ], [ %30, %648 ], [ %30, %36 ], [ %30, %645 ], [ %30, %254 ]
  %653 = load i32, ptr %652, align 4
  %654 = inttoptr i64 %19 to ptr
  store i32 %653, ptr %654, align 4
  %655 = add nsw i64 %21, 4
  br label %660
656:
  %657 = load i32, ptr %26, align 4
  %658 = inttoptr i64 %19 to ptr
  store i32 %657, ptr %658, align 4
  %659 = add nsw i64 %20, 4
  br label %660
660:
  %661 = phi i64 [ %20, %651 ], [ %659, %656 ]
  %662 = phi i64 [ %655, %651 ], [ %21, %656 ]
  %663 = add nsw i64 %19, 4
  %664 = icmp slt i64 %662, %3
  %665 = icmp slt i64 %661, %5
  %666 = select i1 %664, i1 true, i1 %665
  br i1 %666, label %17, label %667
667:
  %668 = phi i64 [ %6, %7 ], [ %663, %660 ]
  store i64 %668, ptr %0, align 8
  ret void
}
define internal fastcc void @intern_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %18 = icmp slt i64 %14, 4
  br i1 %18, label %288, label %19
19:
  %20 = add i64 %2, 8
  br label %292
21:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %22 = add i64 %1, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %284
26:
  %27 = load i64, ptr %8, align 8
  %28 = and i64 %13, -4
  %29 = add nsw i64 %28, 7
  %30 = and i64 %29, -8
  %31 = add nsw i64 %30, 8
  %32 = add i64 %27, 416
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %194, label %36
36:
  %37 = add i64 %27, 96
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = shl nuw nsw i64 %340, 7
  %41 = or disjoint i64 %40, 8
  %42 = add i64 %41, %39
  %43 = add i64 %27, 104
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = tail call i64 %46(i64 %42)
  %48 = add i64 %27, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, %341
  %52 = inttoptr i64 %51 to ptr
  %53 = load atomic i64, ptr %52 acquire, align 8
  %54 = add i64 %27, 80
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %53, -8
  %58 = shl i64 %348, %57
  %59 = add nsw i64 %58, %56
  %60 = shl nsw i64 -1, %57
  %61 = xor i64 %60, -1
  %62 = and i64 %336, %61
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %59
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %227
68:
  %69 = load i64, ptr %8, align 8
  %70 = icmp slt i64 %14, 1
  br i1 %70, label %71, label %168
71:
  %72 = phi i64 [ %3, %68 ], [ %180, %168 ]
  %73 = add i64 %1, 360
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %3, 0
  %77 = select i1 %76, i64 0, i64 8
  %78 = and i64 %75, 8
  %79 = xor i64 %78, %77
  %80 = add nsw i64 %79, %75
  %81 = add nsw i64 %80, %31
  %82 = add i64 %1, 368
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp sgt i64 %81, %84
  br i1 %85, label %94, label %86
86:
  %87 = add i64 %1, 376
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %69, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %89, %92
  br label %94
94:
  %95 = phi i1 [ %93, %86 ], [ false, %71 ]
  %96 = icmp sgt i64 %30, 1023
  br i1 %96, label %101, label %97
97:
  %98 = shl nsw i64 %72, 1
  %99 = icmp sgt i64 %98, %80
  %100 = select i1 %95, i1 %99, i1 false
  br i1 %100, label %101, label %130
101:
  %102 = add nsw i64 %30, 16
  %103 = add i64 %69, 512
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = add nsw i64 %105, %102
  %107 = add i64 %69, 88
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = shl i64 8, %109
  %111 = add nsw i64 %106, %110
  %112 = add i64 %69, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %187, label %116
116:
  %117 = atomicrmw add ptr %104, i64 %102 acq_rel, align 8
  %118 = add nsw i64 %117, %102
  %119 = load atomic i64, ptr %108 acquire, align 8
  %120 = shl i64 8, %119
  %121 = add nsw i64 %118, %120
  %122 = load i64, ptr %113, align 8
  %123 = icmp sgt i64 %121, %122
  %124 = icmp eq i64 %117, 0
  %125 = or i1 %124, %123
  br i1 %125, label %187, label %126
126:
  %127 = and i64 %117, 8
  %128 = xor i64 %127, %77
  %129 = add nsw i64 %128, %117
  br label %182
130:
  br i1 %95, label %165, label %131
131:
  %132 = add i64 %69, 512
  %133 = inttoptr i64 %132 to ptr
  %134 = load atomic i64, ptr %133 acquire, align 8
  %135 = add nsw i64 %134, 4096
  %136 = add i64 %69, 88
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = shl i64 8, %138
  %140 = add nsw i64 %135, %139
  %141 = add i64 %69, 136
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp sgt i64 %140, %143
  br i1 %144, label %187, label %145
145:
  %146 = atomicrmw add ptr %133, i64 4096 acq_rel, align 8
  %147 = add nsw i64 %146, 4096
  %148 = load atomic i64, ptr %137 acquire, align 8
  %149 = shl i64 8, %148
  %150 = add nsw i64 %149, %147
  %151 = load i64, ptr %142, align 8
  %152 = icmp sgt i64 %150, %151
  %153 = icmp eq i64 %146, 0
  %154 = or i1 %153, %152
  br i1 %154, label %187, label %155
155:
  %156 = and i64 %146, 8
  %157 = xor i64 %156, %77
  %158 = add nsw i64 %157, %146
  store i64 %147, ptr %83, align 8
  %159 = add i64 %69, 128
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %1, 376
  %163 = inttoptr i64 %162 to ptr
  store i64 %161, ptr %163, align 8
  %164 = add nsw i64 %158, %31
  br label %165
165:
  %166 = phi i64 [ %164, %155 ], [ %81, %130 ]
  %167 = phi i64 [ %158, %155 ], [ %80, %130 ]
  store i64 %166, ptr %74, align 8
  br label %182
168:
  %169 = phi i64 [ %180, %168 ], [ %3, %68 ]
  %170 = phi i64 [ %171, %168 ], [ 0, %68 ]
  %171 = add nuw nsw i64 %170, 1
  %172 = shl i64 %170, 2
  %173 = add i64 %172, %2
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = and i64 %176, 3
  %178 = icmp eq i64 %177, 0
  %179 = select i1 %178, i64 %176, i64 0
  %180 = tail call i64 @llvm.smax.i64(i64 %179, i64 %169)
  %181 = icmp eq i64 %14, %171
  br i1 %181, label %71, label %168
182:
  %183 = phi i64 [ %129, %126 ], [ %167, %165 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %187, label %185
185:
  store i64 0, ptr %5, align 8
  call fastcc void @write_object_6(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
  %186 = load i64, ptr %5, align 8
  br label %187
187:
  %188 = phi i64 [ %186, %185 ], [ 0, %182 ], [ 0, %116 ], [ %233, %282 ], [ 0, %131 ], [ 0, %145 ], [ 0, %101 ]
  %189 = add i64 %27, 112
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %191 to ptr
  %193 = tail call i64 %192(i64 %42)
  br label %215
194:
  %195 = add i64 %27, 512
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %3, 0
  %199 = select i1 %198, i64 0, i64 8
  %200 = and i64 %197, 8
  %201 = xor i64 %200, %199
  %202 = add nsw i64 %201, %197
  %203 = add nsw i64 %202, %31
  %204 = add i64 %27, 88
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = shl i64 8, %206
  %208 = add nsw i64 %203, %207
  %209 = add i64 %27, 136
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp sgt i64 %208, %211
  br i1 %212, label %218, label %213
213:
  store i64 0, ptr %6, align 8
  call fastcc void @write_object_6(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
  %214 = load i64, ptr %6, align 8
  store atomic i64 %203, ptr %196 release, align 8
  br label %215
215:
  %216 = phi i64 [ %188, %187 ], [ %214, %213 ]
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %218, label %284
218:
  %219 = add i64 %27, 144
  %220 = inttoptr i64 %219 to ptr
  store i64 1, ptr %220, align 8
  %221 = add i64 %27, 64
  %222 = inttoptr i64 %221 to ptr
  store i64 1, ptr %222, align 8
  %223 = add i64 %27, 72
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = inttoptr i64 %225 to ptr
  store i64 1, ptr %226, align 8
  store i64 2, ptr %23, align 8
  br label %284
227:
  %228 = phi i64 [ %247, %241 ], [ %66, %36 ]
  %229 = phi i64 [ %243, %241 ], [ %62, %36 ]
  %230 = lshr i64 %228, 32
  %231 = icmp eq i64 %230, %336
  br i1 %231, label %232, label %241
232:
  %233 = and i64 %228, 4294967295
  %234 = shl nuw nsw i64 %233, 1
  %235 = add nsw i64 %234, %27
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = lshr i32 %237, 1
  %239 = zext nneg i32 %238 to i64
  %240 = icmp eq i64 %14, %239
  br i1 %240, label %249, label %241
241:
  %242 = add nuw nsw i64 %229, 1
  %243 = and i64 %242, %61
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %59
  %246 = inttoptr i64 %245 to ptr
  %247 = load atomic i64, ptr %246 acquire, align 8
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %68, label %227
249:
  %250 = and i64 %228, 7
  %251 = icmp eq i64 %250, 4
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %235, 4
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  br label %257
257:
  %258 = phi i64 [ %256, %252 ], [ 0, %249 ]
  %259 = icmp eq i64 %258, %3
  br i1 %259, label %260, label %241
260:
  %261 = add nsw i64 %235, 8
  br label %262
262:
  %263 = phi i64 [ 0, %260 ], [ %280, %279 ]
  %264 = shl nsw i64 %263, 2
  %265 = add nsw i64 %261, %264
  %266 = add nsw i64 %264, %2
  %267 = inttoptr i64 %265 to ptr
  %268 = load <8 x i32>, ptr %267, align 4
  %269 = inttoptr i64 %266 to ptr
  %270 = load <8 x i32>, ptr %269, align 4
  %271 = icmp ne <8 x i32> %268, %270
  %272 = bitcast <8 x i1> %271 to i8
  %273 = icmp eq i8 %272, 0
  br i1 %273, label %279, label %274
274:
  %275 = tail call i8 @llvm.cttz.i8(i8 %272, i1 true)
  %276 = zext nneg i8 %275 to i64
  %277 = or disjoint i64 %263, %276
  %278 = icmp slt i64 %277, %14
  br i1 %278, label %241, label %282
279:
  %280 = add nuw nsw i64 %263, 8
  %281 = icmp slt i64 %280, %14
  br i1 %281, label %262, label %282
282:
  %283 = icmp eq i64 %233, 0
  br i1 %283, label %68, label %187
284:
  %285 = phi i64 [ 0, %21 ], [ 0, %218 ], [ %216, %215 ]
  br label %286
286:
  %287 = phi i64 [ %366, %415 ], [ %285, %284 ]
  store i64 %287, ptr %0, align 8
  ret void
288:
  %289 = phi i64 [ %17, %4 ], [ %310, %292 ]
  %290 = phi i64 [ 0, %4 ], [ %293, %292 ]
  %291 = icmp slt i64 %290, %14
  br i1 %291, label %313, label %329
292:
  %293 = phi i64 [ 4, %19 ], [ %311, %292 ]
  %294 = phi i64 [ 0, %19 ], [ %293, %292 ]
  %295 = phi i64 [ %17, %19 ], [ %310, %292 ]
  %296 = shl i64 %294, 2
  %297 = add i64 %296, %2
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, -6884282663029611473
  %301 = add i64 %20, %296
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 4
  %304 = xor i64 %303, %295
  %305 = zext i64 %300 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add nuw nsw i64 %293, 4
  %312 = icmp sgt i64 %311, %14
  br i1 %312, label %288, label %292
313:
  %314 = phi i64 [ %327, %313 ], [ %290, %288 ]
  %315 = phi i64 [ %326, %313 ], [ %289, %288 ]
  %316 = shl i64 %314, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %315, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %314, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %289, %288 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %339, %341
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %21, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %21, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %21, label %286
}
define internal fastcc void @write_object_6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @make_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @intern_set_2(ptr %4, i64 %0, i64 %1, i64 %2)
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
  %10 = load i64, ptr %9, align 8
  %11 = sub nsw i64 %10, %1
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %2, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = shl nuw nsw i64 %20, 2
  %22 = icmp eq i64 %11, %21
  br i1 %22, label %23, label %24
23:
  store i64 %1, ptr %9, align 8
  br label %26
24:
  store i64 0, ptr %4, align 8
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %1, i64 0)
  %25 = load i64, ptr %4, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %24 ], [ %2, %23 ]
  ret i64 %27
}
define internal fastcc void @make_interval_7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %30 = phi i64 [ %26, %4 ], [ 0, %71 ], [ 0, %43 ], [ %202, %200 ], [ %202, %292 ]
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
  br i1 %42, label %70, label %43
43:
  %44 = add i64 %1, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %29
48:
  %49 = ashr i64 %6, 33
  br label %205
50:
  %51 = ashr i64 %3, 32
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %53, label %205
53:
  %54 = add i64 %1, 32
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %56, 200
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = lshr i64 %3, 8
  %61 = xor i64 %60, -1
  %62 = shl nsw i64 %61, 3
  %63 = add i64 %59, %62
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = add nsw i64 %65, 40
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = sext i32 %68 to i64
  br label %205
70:
  br i1 %39, label %48, label %50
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
  br label %237
93:
  %94 = shl nsw i64 %280, 1
  %95 = or disjoint i64 %94, 1
  br label %285
96:
  %97 = trunc i64 %280 to i32
  %98 = inttoptr i64 %278 to ptr
  store i32 %97, ptr %98, align 4
  store i64 %278, ptr %240, align 8
  %99 = load i64, ptr %274, align 8
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %101, label %285
101:
  %102 = load i64, ptr %276, align 8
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
  %133 = phi i64 [ %122, %101 ], [ %188, %185 ]
  %134 = phi i64 [ %118, %101 ], [ %189, %185 ]
  %135 = inttoptr i64 %133 to ptr
  %136 = load atomic i64, ptr %135 acquire, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %168
138:
  %139 = cmpxchg ptr %124, i64 0, i64 1 acq_rel acquire, align 8
  %140 = extractvalue { i64, i1 } %139, 1
  br i1 %140, label %141, label %138
141:
  %142 = load i64, ptr %126, align 8
  %143 = load i64, ptr %127, align 8
  %144 = add nsw i64 %142, 48
  %145 = load i64, ptr %129, align 8
  %146 = icmp sgt i64 %144, %145
  br i1 %146, label %167, label %147
147:
  %148 = load i64, ptr %131, align 8
  %149 = icmp slt i64 %143, %148
  br i1 %149, label %150, label %167
150:
  %151 = load i64, ptr %135, align 8
  %152 = icmp eq i64 %151, 0
  br i1 %152, label %153, label %167
153:
  %154 = trunc i64 %143 to i32
  %155 = add i64 %142, 32
  %156 = inttoptr i64 %155 to ptr
  store i32 %154, ptr %156, align 4
  %157 = add i64 %142, 36
  %158 = inttoptr i64 %157 to ptr
  store i32 1, ptr %158, align 4
  %159 = add i64 %142, 40
  %160 = load i32, ptr %98, align 4
  %161 = inttoptr i64 %159 to ptr
  store i32 %160, ptr %161, align 4
  %162 = xor i64 %143, -1
  %163 = shl i64 %162, 3
  %164 = add i64 %163, %105
  %165 = inttoptr i64 %164 to ptr
  store i64 %142, ptr %165, align 8
  store i64 %144, ptr %126, align 8
  %166 = add nsw i64 %143, 1
  store atomic i64 %166, ptr %127 release, align 8
  store atomic i64 %142, ptr %135 release, align 8
  br label %167
167:
  store atomic i64 0, ptr %124 release, align 8
  br label %168
168:
  %169 = load atomic i64, ptr %135 acquire, align 8
  %170 = icmp eq i64 %169, 0
  br i1 %170, label %197, label %171
171:
  %172 = add i64 %169, 36
  %173 = inttoptr i64 %172 to ptr
  %174 = load i32, ptr %173, align 4
  %175 = icmp eq i32 %174, 1
  br i1 %175, label %176, label %185
176:
  %177 = add nsw i64 %169, 40
  %178 = inttoptr i64 %177 to ptr
  %179 = load <8 x i32>, ptr %178, align 4
  %180 = load <8 x i32>, ptr %98, align 4
  %181 = icmp ne <8 x i32> %179, %180
  %182 = bitcast <8 x i1> %181 to i8
  %183 = and i8 %182, 1
  %184 = icmp eq i8 %183, 0
  br i1 %184, label %190, label %185
185:
  %186 = shl nuw nsw i64 %134, 3
  %187 = and i64 %186, 24
  %188 = add nsw i64 %169, %187
  %189 = lshr i64 %134, 2
  br label %132
190:
  %191 = add i64 %169, 32
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = zext i32 %193 to i64
  %195 = shl nuw nsw i64 %194, 8
  %196 = or disjoint i64 %195, 10
  br label %285
197:
  %198 = load i64, ptr %274, align 8
  %199 = or i64 %198, 1
  store i64 %199, ptr %274, align 8
  br label %285
200:
  %201 = phi ptr [ %270, %268 ], [ %274, %285 ]
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %1, i64 %241, i64 0)
  %202 = load i64, ptr %5, align 8
  %203 = load i64, ptr %201, align 8
  %204 = icmp eq i64 %203, 0
  br i1 %204, label %292, label %29
205:
  %206 = phi i64 [ %49, %48 ], [ %69, %53 ], [ %51, %50 ]
  br i1 %33, label %232, label %207
207:
  %208 = ashr i64 %2, 32
  %209 = icmp eq i64 %208, 0
  br i1 %209, label %210, label %229
210:
  %211 = add i64 %1, 32
  %212 = inttoptr i64 %211 to ptr
  %213 = load i64, ptr %212, align 8
  %214 = add i64 %213, 200
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = lshr i64 %2, 8
  %218 = xor i64 %217, -1
  %219 = shl nsw i64 %218, 3
  %220 = add i64 %216, %219
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = add nsw i64 %222, 40
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = sext i32 %225 to i64
  %227 = sub nsw i64 %206, %226
  %228 = icmp sgt i64 %227, 16777216
  br i1 %228, label %71, label %76
229:
  %230 = sub nsw i64 %206, %208
  %231 = icmp sgt i64 %230, 16777216
  br i1 %231, label %71, label %237
232:
  %233 = shl i64 %2, 32
  %234 = ashr i64 %233, 33
  %235 = sub nsw i64 %206, %234
  %236 = icmp sgt i64 %235, 16777216
  br i1 %236, label %71, label %237
237:
  %238 = phi i64 [ %208, %229 ], [ %92, %76 ], [ %234, %232 ]
  %239 = add i64 %1, 48
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  br i1 %39, label %242, label %244
242:
  %243 = ashr i64 %6, 33
  br label %264
244:
  %245 = ashr i64 %3, 32
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %247, label %264
247:
  %248 = add i64 %1, 32
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = add i64 %250, 200
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = lshr i64 %3, 8
  %255 = xor i64 %254, -1
  %256 = shl nsw i64 %255, 3
  %257 = add i64 %253, %256
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = add nsw i64 %259, 40
  %261 = inttoptr i64 %260 to ptr
  %262 = load i32, ptr %261, align 4
  %263 = sext i32 %262 to i64
  br label %264
264:
  %265 = phi i64 [ %243, %242 ], [ %263, %247 ], [ %245, %244 ]
  %266 = sub nsw i64 %265, %238
  %267 = icmp sgt i64 %266, -1
  br i1 %267, label %271, label %268
268:
  %269 = add i64 %1, 40
  %270 = inttoptr i64 %269 to ptr
  br label %200
271:
  %272 = add nuw nsw i64 %266, 1
  %273 = add i64 %1, 40
  %274 = inttoptr i64 %273 to ptr
  %275 = add i64 %1, 32
  %276 = inttoptr i64 %275 to ptr
  br label %277
277:
  %278 = phi i64 [ %241, %271 ], [ %290, %285 ]
  %279 = phi i64 [ %272, %271 ], [ %281, %285 ]
  %280 = phi i64 [ %238, %271 ], [ %282, %285 ]
  %281 = add nsw i64 %279, -1
  %282 = add nsw i64 %280, 1
  %283 = add nsw i64 %280, 1073741824
  %284 = icmp ult i64 %283, 2147483648
  br i1 %284, label %93, label %96
285:
  %286 = phi i64 [ %95, %93 ], [ %196, %190 ], [ 0, %197 ], [ 0, %96 ]
  %287 = load i64, ptr %240, align 8
  %288 = trunc i64 %286 to i32
  %289 = inttoptr i64 %287 to ptr
  store i32 %288, ptr %289, align 4
  %290 = add nsw i64 %287, 4
  store i64 %290, ptr %240, align 8
  %291 = icmp sgt i64 %279, 1
  br i1 %291, label %277, label %200
292:
  store i64 %7, ptr %20, align 8
  %293 = shl i64 %202, 32
  %294 = or disjoint i64 %293, 18
  store i64 %294, ptr %18, align 8
  br label %29
}
define i64 @interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @make_interval_7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @insert_element_8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %67
15:
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = shl nsw i64 %2, 1
  %20 = add nsw i64 %18, %19
  %21 = add nsw i64 %20, 8
  %22 = inttoptr i64 %20 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = lshr i32 %23, 1
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %23, 258
  br i1 %26, label %27, label %47
27:
  %28 = trunc i64 %3 to i32
  %29 = insertelement <8 x i32> poison, i32 %28, i64 0
  %30 = shufflevector <8 x i32> %29, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %31
31:
  %32 = phi i64 [ %45, %44 ], [ 0, %27 ]
  %33 = shl nsw i64 %32, 2
  %34 = add nsw i64 %33, %21
  %35 = inttoptr i64 %34 to ptr
  %36 = load <8 x i32>, ptr %35, align 4
  %37 = icmp eq <8 x i32> %36, %30
  %38 = bitcast <8 x i1> %37 to i8
  %39 = icmp eq i8 %38, 0
  br i1 %39, label %44, label %40
40:
  %41 = tail call i8 @llvm.cttz.i8(i8 %38, i1 true)
  %42 = zext nneg i8 %41 to i64
  %43 = or disjoint i64 %32, %42
  br label %60
44:
  %45 = add nuw nsw i64 %32, 8
  %46 = icmp samesign ult i64 %45, %25
  br i1 %46, label %31, label %60
47:
  %48 = add i64 %1, 40
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @count_smaller_1(ptr %5, i64 %1, i64 %21, i64 %25, i64 %3)
  %51 = load i64, ptr %5, align 8
  store i64 %50, ptr %49, align 8
  %52 = icmp slt i64 %51, %25
  br i1 %52, label %53, label %63
53:
  %54 = shl i64 %51, 2
  %55 = add i64 %54, %21
  %56 = inttoptr i64 %55 to ptr
  %57 = load i32, ptr %56, align 4
  %58 = zext i32 %57 to i64
  %59 = icmp eq i64 %3, %58
  br i1 %59, label %64, label %63
60:
  %61 = phi i64 [ %43, %40 ], [ %45, %44 ]
  %62 = icmp slt i64 %61, %25
  br i1 %62, label %64, label %63
63:
  br label %69
64:
  %65 = phi i64 [ %51, %53 ], [ %61, %60 ]
  %66 = icmp sgt i64 %65, -1
  br i1 %66, label %67, label %69
67:
  %68 = phi i64 [ %90, %69 ], [ 0, %10 ], [ %2, %64 ], [ %138, %135 ], [ %138, %155 ]
  store i64 %68, ptr %0, align 8
  ret void
69:
  %70 = shl i64 %3, 32
  %71 = or i64 %70, %2
  %72 = add nsw i64 %1, 35914240
  %73 = xor i64 %71, -7046029254386353131
  %74 = zext i64 %73 to i128
  %75 = mul nuw i128 %74, 15485907386658061701
  %76 = lshr i128 %75, 64
  %77 = xor i128 %76, %75
  %78 = trunc i128 %77 to i64
  %79 = and i64 %78, 32752
  %80 = add nsw i64 %72, %79
  %81 = add i64 %80, 8
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = inttoptr i64 %80 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = and i64 %83, 4294967295
  %87 = icmp ne i64 %85, %71
  %88 = icmp ne i64 %86, 22
  %89 = or i1 %87, %88
  %90 = lshr i64 %83, 32
  %91 = icmp eq i64 %90, 0
  %92 = or i1 %91, %89
  br i1 %92, label %93, label %67
93:
  %94 = load i64, ptr %17, align 8
  %95 = add nsw i64 %94, %19
  %96 = add nsw i64 %95, 8
  %97 = inttoptr i64 %95 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = lshr i32 %98, 1
  %100 = zext nneg i32 %99 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @count_smaller_1(ptr %6, i64 %1, i64 %96, i64 %100, i64 %3)
  %101 = load i64, ptr %6, align 8
  %102 = add i64 %1, 48
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add nuw i64 %101, 7
  %106 = lshr i64 %105, 3
  %107 = icmp slt i64 %101, 1
  %108 = icmp eq i64 %106, 0
  %109 = select i1 %107, i1 true, i1 %108
  br i1 %109, label %110, label %123
110:
  %111 = shl nsw i64 %101, 2
  %112 = add nsw i64 %104, %111
  %113 = trunc i64 %3 to i32
  %114 = inttoptr i64 %112 to ptr
  store i32 %113, ptr %114, align 4
  %115 = add nsw i64 %112, 4
  store i64 %115, ptr %103, align 8
  %116 = add nsw i64 %111, %96
  %117 = sub nsw i64 %100, %101
  %118 = add nuw i64 %117, 7
  %119 = lshr i64 %118, 3
  %120 = icmp slt i64 %117, 1
  %121 = icmp eq i64 %119, 0
  %122 = select i1 %120, i1 true, i1 %121
  br i1 %122, label %135, label %143
123:
  %124 = phi i64 [ %126, %123 ], [ %106, %93 ]
  %125 = phi i64 [ %127, %123 ], [ 0, %93 ]
  %126 = add nsw i64 %124, -1
  %127 = add nuw i64 %125, 8
  %128 = shl nsw i64 %125, 2
  %129 = add nsw i64 %128, %96
  %130 = add nsw i64 %128, %104
  %131 = inttoptr i64 %129 to ptr
  %132 = load <8 x i32>, ptr %131, align 4
  %133 = inttoptr i64 %130 to ptr
  store <8 x i32> %132, ptr %133, align 4
  %134 = icmp samesign ugt i64 %124, 1
  br i1 %134, label %123, label %110
135:
  %136 = shl nsw i64 %117, 2
  %137 = add nsw i64 %115, %136
  store i64 %137, ptr %103, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @intern_5(ptr %7, i64 %1, i64 %104, i64 0)
  %138 = load i64, ptr %7, align 8
  %139 = add i64 %1, 40
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %155, label %67
143:
  %144 = phi i64 [ %147, %143 ], [ 0, %110 ]
  %145 = phi i64 [ %146, %143 ], [ %119, %110 ]
  %146 = add nsw i64 %145, -1
  %147 = add nuw i64 %144, 8
  %148 = shl nsw i64 %144, 2
  %149 = add nsw i64 %116, %148
  %150 = add nsw i64 %148, %115
  %151 = inttoptr i64 %149 to ptr
  %152 = load <8 x i32>, ptr %151, align 4
  %153 = inttoptr i64 %150 to ptr
  store <8 x i32> %152, ptr %153, align 4
  %154 = icmp samesign ugt i64 %145, 1
  br i1 %154, label %143, label %135
155:
  store i64 %71, ptr %84, align 8
  %156 = shl i64 %138, 32
  %157 = or disjoint i64 %156, 22
  store i64 %157, ptr %82, align 8
  br label %67
}
define i64 @insert(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @insert_element_8(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @remove(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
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
  %17 = add nsw i64 %16, %9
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
  br i1 %29, label %30, label %864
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
  br label %864
38:
  %39 = add i64 %0, 32
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = shl nsw i64 %1, 1
  %43 = add nsw i64 %41, %42
  %44 = add nsw i64 %43, 8
  %45 = inttoptr i64 %43 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = lshr i32 %46, 1
  %48 = zext nneg i32 %47 to i64
  %49 = icmp ult i32 %46, 258
  br i1 %49, label %50, label %70
50:
  %51 = trunc i64 %2 to i32
  %52 = insertelement <8 x i32> poison, i32 %51, i64 0
  %53 = shufflevector <8 x i32> %52, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %54
54:
  %55 = phi i64 [ %68, %67 ], [ 0, %50 ]
  %56 = shl nsw i64 %55, 2
  %57 = add nsw i64 %56, %44
  %58 = inttoptr i64 %57 to ptr
  %59 = load <8 x i32>, ptr %58, align 4
  %60 = icmp eq <8 x i32> %59, %53
  %61 = bitcast <8 x i1> %60 to i8
  %62 = icmp eq i8 %61, 0
  br i1 %62, label %67, label %63
63:
  %64 = tail call i8 @llvm.cttz.i8(i8 %61, i1 true)
  %65 = zext nneg i8 %64 to i64
  %66 = or disjoint i64 %55, %65
  br label %86
67:
  %68 = add nuw nsw i64 %55, 8
  %69 = icmp samesign ult i64 %68, %48
  br i1 %69, label %54, label %86
70:
  %71 = add i64 %0, 40
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @count_smaller_1(ptr %4, i64 %0, i64 %44, i64 %48, i64 %2)
  %74 = load i64, ptr %4, align 8
  store i64 %73, ptr %72, align 8
  %75 = icmp slt i64 %74, %48
  br i1 %75, label %78, label %76
76:
  %77 = load i64, ptr %40, align 8
  br label %90
78:
  %79 = shl i64 %74, 2
  %80 = add i64 %79, %44
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = zext i32 %82 to i64
  %84 = icmp eq i64 %2, %83
  %85 = load i64, ptr %40, align 8
  br i1 %84, label %92, label %90
86:
  %87 = phi i64 [ %66, %63 ], [ %68, %67 ]
  %88 = icmp slt i64 %87, %48
  br i1 %88, label %89, label %90
89:
  br label %791
90:
  %91 = phi i64 [ %77, %76 ], [ %41, %86 ], [ %85, %78 ]
  br label %94
92:
  %93 = icmp slt i64 %74, 0
  br i1 %93, label %94, label %791
94:
  %95 = phi i64 [ %91, %90 ], [ %85, %92 ]
  %96 = add nsw i64 %95, %42
  %97 = add i64 %96, 4
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = zext i32 %99 to i64
  %101 = and i64 %2, 1
  %102 = icmp ne i64 %101, 0
  %103 = and i64 %2, 255
  %104 = icmp eq i64 %103, 10
  %105 = or i1 %102, %104
  %106 = and i64 %2, 2
  %107 = icmp eq i64 %106, 0
  %108 = and i64 %2, 4
  %109 = select i1 %107, i64 %108, i64 %103
  %110 = select i1 %105, i64 1, i64 %109
  %111 = icmp eq i64 %110, %100
  %112 = icmp eq i32 %99, 14
  %113 = or i1 %112, %111
  %114 = icmp eq i64 %110, 14
  %115 = or i1 %114, %113
  br i1 %115, label %121, label %116
116:
  %117 = add i64 %0, 40
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = or i64 %119, 1
  store i64 %120, ptr %118, align 8
  br label %802
121:
  %122 = and i64 %2, 3
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %124, label %802
124:
  %125 = inttoptr i64 %96 to ptr
  %126 = load i32, ptr %125, align 4
  %127 = icmp ult i32 %126, 2
  br i1 %127, label %802, label %128
128:
  %129 = lshr i32 %126, 1
  %130 = zext nneg i32 %129 to i64
  %131 = icmp ugt i32 %126, 257
  br i1 %131, label %787, label %132
132:
  %133 = icmp eq i64 %108, 0
  %134 = shl nsw i64 %2, 1
  br i1 %133, label %142, label %135
135:
  %136 = or disjoint i64 %134, 4
  %137 = add i64 %136, %95
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = zext i32 %139 to i64
  %141 = xor i64 %140, -7046029254386353131
  br label %142
142:
  %143 = phi i64 [ %141, %135 ], [ -7046029254386353131, %132 ]
  %144 = add nsw i64 %95, %134
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = icmp ult i32 %146, 2
  br i1 %147, label %164, label %148
148:
  %149 = add nsw i64 %144, 8
  %150 = inttoptr i64 %149 to ptr
  %151 = load i32, ptr %150, align 4
  %152 = zext i32 %151 to i64
  %153 = and i32 %151, 1
  %154 = icmp ne i32 %153, 0
  %155 = and i64 %152, 255
  %156 = icmp eq i64 %155, 10
  %157 = or i1 %154, %156
  %158 = and i32 %151, 2
  %159 = icmp eq i32 %158, 0
  %160 = and i64 %152, 4
  %161 = select i1 %159, i64 %160, i64 %155
  %162 = xor i64 %161, -2960836687051489901
  %163 = select i1 %157, i64 -2960836687051489902, i64 %162
  br label %164
164:
  %165 = phi i64 [ %163, %148 ], [ -2960836687051489901, %142 ]
  %166 = zext i64 %143 to i128
  %167 = zext i64 %165 to i128
  %168 = mul nuw i128 %167, %166
  %169 = lshr i128 %168, 64
  %170 = xor i128 %169, %168
  %171 = trunc i128 %170 to i64
  %172 = and i64 %171, 15
  %173 = add nsw i64 %0, 36348416
  %174 = shl nuw nsw i64 %172, 12
  %175 = add nsw i64 %173, %174
  %176 = add i64 %175, 4092
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = icmp eq i32 %178, 512
  br i1 %179, label %787, label %180
180:
  %181 = add i64 %0, 40
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %185, label %787
185:
  %186 = shl nuw nsw i64 %172, 32
  %187 = or i64 %186, %1
  %188 = xor i64 %187, -7046029254386353131
  %189 = zext i64 %188 to i128
  %190 = mul nuw i128 %189, 15485907386658061765
  %191 = lshr i128 %190, 64
  %192 = xor i128 %191, %190
  %193 = trunc i128 %192 to i64
  %194 = and i64 %193, 32752
  %195 = add nsw i64 %194, %9
  %196 = add i64 %195, 8
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = inttoptr i64 %195 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = and i64 %198, 4294967295
  %202 = icmp ne i64 %200, %187
  %203 = icmp ne i64 %201, 86
  %204 = or i1 %202, %203
  %205 = icmp ult i64 %198, 4294967296
  %206 = or i1 %205, %204
  br i1 %206, label %207, label %213
207:
  %208 = or disjoint i64 %42, 8
  br label %496
209:
  %210 = load i64, ptr %182, align 8
  %211 = icmp eq i64 %210, 0
  br i1 %211, label %212, label %213
212:
  store i64 %187, ptr %199, align 8
  store i64 1108101562454, ptr %197, align 8
  br label %213
213:
  %214 = xor i64 %2, -7046029254386353131
  %215 = zext i64 %214 to i128
  %216 = mul nuw i128 %215, 15485907386658061715
  %217 = lshr i128 %216, 64
  %218 = xor i128 %217, %216
  %219 = trunc i128 %218 to i64
  %220 = and i64 %219, 4294967295
  %221 = mul nuw nsw i64 %220, 1023
  %222 = lshr i64 %221, 32
  %223 = shl nuw nsw i64 %222, 2
  %224 = add i64 %175, %223
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = icmp eq i64 %2, %227
  br i1 %228, label %802, label %229
229:
  %230 = icmp eq i32 %226, 0
  br i1 %230, label %233, label %485
231:
  %232 = icmp eq i32 %493, 0
  br i1 %232, label %233, label %485
233:
  %234 = phi ptr [ %225, %229 ], [ %492, %231 ]
  %235 = load i32, ptr %177, align 4
  %236 = icmp ult i32 %235, 511
  br label %481
237:
  %238 = shl i64 %483, 2
  %239 = add i64 %238, %175
  %240 = inttoptr i64 %239 to ptr
  %241 = load i32, ptr %240, align 4
  %242 = icmp eq i32 %241, 0
  br i1 %242, label %472, label %243
243:
  %244 = load i64, ptr %182, align 8
  store i64 0, ptr %182, align 8
  %245 = zext i32 %241 to i64
  %246 = icmp eq i64 %2, %245
  br i1 %246, label %469, label %247
247:
  %248 = phi i64 [ %397, %420 ], [ 0, %243 ]
  %249 = phi i64 [ %428, %420 ], [ %245, %243 ]
  %250 = phi i64 [ %425, %420 ], [ %2, %243 ]
  %251 = and i64 %249, 1
  %252 = and i64 %251, %250
  %253 = icmp eq i64 %252, 0
  br i1 %253, label %254, label %461
254:
  %255 = icmp ne i64 %251, 0
  %256 = and i64 %249, 255
  %257 = icmp eq i64 %256, 10
  %258 = or i1 %255, %257
  %259 = and i64 %249, 2
  %260 = icmp eq i64 %259, 0
  %261 = and i64 %249, 4
  %262 = select i1 %260, i64 %261, i64 %256
  %263 = select i1 %258, i64 1, i64 %262
  %264 = and i64 %250, 1
  %265 = icmp ne i64 %264, 0
  %266 = and i64 %250, 255
  %267 = icmp eq i64 %266, 10
  %268 = or i1 %265, %267
  %269 = and i64 %250, 2
  %270 = icmp eq i64 %269, 0
  %271 = and i64 %250, 4
  %272 = select i1 %270, i64 %271, i64 %266
  %273 = select i1 %268, i64 1, i64 %272
  %274 = icmp ne i64 %263, %273
  %275 = icmp eq i64 %263, 1
  %276 = or i1 %275, %274
  br i1 %276, label %277, label %294
277:
  %278 = icmp eq i64 %263, %273
  %279 = icmp eq i64 %263, 14
  %280 = or i1 %279, %278
  %281 = icmp eq i64 %273, 14
  %282 = or i1 %281, %280
  br i1 %282, label %284, label %283
283:
  store i64 1, ptr %182, align 8
  br label %284
284:
  %285 = phi i64 [ %248, %277 ], [ 1, %283 ]
  br i1 %275, label %291, label %286
286:
  %287 = icmp samesign ult i64 %263, 7
  br i1 %287, label %288, label %291
288:
  %289 = getelementptr inbounds nuw i64, ptr @1, i64 %263
  %290 = load i64, ptr %289, align 8
  br label %291
291:
  %292 = phi i64 [ %290, %288 ], [ 2, %284 ], [ 0, %286 ]
  %293 = icmp samesign ult i64 %273, 7
  br i1 %293, label %430, label %433
294:
  br i1 %260, label %295, label %461
295:
  %296 = phi i64 [ %285, %433 ], [ %248, %294 ]
  %297 = icmp eq i64 %263, 4
  %298 = load i64, ptr %40, align 8
  %299 = shl nuw nsw i64 %249, 1
  br i1 %297, label %302, label %300
300:
  %301 = shl nsw i64 %250, 1
  br label %394
302:
  %303 = add i64 %298, 4
  %304 = add i64 %303, %299
  %305 = inttoptr i64 %304 to ptr
  %306 = load i32, ptr %305, align 4
  %307 = shl nsw i64 %250, 1
  %308 = add i64 %303, %307
  %309 = inttoptr i64 %308 to ptr
  %310 = load i32, ptr %309, align 4
  %311 = icmp eq i32 %306, %310
  br i1 %311, label %394, label %312
312:
  %313 = add nsw i64 %298, %299
  %314 = add i64 %313, 4
  %315 = inttoptr i64 %314 to ptr
  %316 = load i32, ptr %315, align 4
  %317 = zext i32 %316 to i64
  %318 = shl nuw nsw i64 %317, 1
  %319 = add nsw i64 %318, %298
  %320 = add i64 %319, 4
  %321 = inttoptr i64 %320 to ptr
  %322 = load i32, ptr %321, align 4
  %323 = add nsw i64 %298, %307
  %324 = add i64 %323, 4
  %325 = inttoptr i64 %324 to ptr
  %326 = load i32, ptr %325, align 4
  %327 = zext i32 %326 to i64
  %328 = shl nuw nsw i64 %327, 1
  %329 = add nsw i64 %328, %298
  %330 = add i64 %329, 4
  %331 = inttoptr i64 %330 to ptr
  %332 = load i32, ptr %331, align 4
  %333 = icmp eq i32 %332, 6
  %334 = icmp eq i32 %322, 6
  %335 = and i1 %334, %333
  br i1 %335, label %394, label %336
336:
  %337 = inttoptr i64 %329 to ptr
  %338 = load i32, ptr %337, align 4
  %339 = icmp ult i32 %338, 2
  br i1 %339, label %364, label %340
340:
  %341 = and i64 %249, 5
  %342 = icmp eq i64 %341, 4
  br i1 %342, label %343, label %357
343:
  %344 = inttoptr i64 %313 to ptr
  %345 = load i32, ptr %344, align 4
  %346 = and i32 %345, 1
  %347 = icmp eq i32 %346, 0
  br i1 %347, label %357, label %348
348:
  %349 = xor i32 %345, %338
  %350 = icmp ult i32 %349, 2
  br i1 %350, label %351, label %364
351:
  %352 = add nsw i64 %329, 8
  %353 = inttoptr i64 %352 to ptr
  %354 = load i32, ptr %353, align 4
  %355 = and i32 %354, 1
  %356 = icmp eq i32 %355, 0
  br i1 %356, label %392, label %364
357:
  %358 = add nsw i64 %319, 8
  %359 = inttoptr i64 %358 to ptr
  %360 = load i32, ptr %359, align 4
  %361 = and i32 %360, 255
  %362 = icmp ne i32 %361, 6
  %363 = or i1 %333, %362
  br i1 %363, label %364, label %392
364:
  %365 = inttoptr i64 %319 to ptr
  %366 = load i32, ptr %365, align 4
  %367 = icmp ult i32 %366, 2
  br i1 %367, label %394, label %368
368:
  %369 = and i64 %250, 7
  %370 = icmp eq i64 %369, 4
  br i1 %370, label %371, label %385
371:
  %372 = inttoptr i64 %323 to ptr
  %373 = load i32, ptr %372, align 4
  %374 = and i32 %373, 1
  %375 = icmp eq i32 %374, 0
  br i1 %375, label %385, label %376
376:
  %377 = xor i32 %373, %366
  %378 = icmp ult i32 %377, 2
  br i1 %378, label %379, label %394
379:
  %380 = add nsw i64 %319, 8
  %381 = inttoptr i64 %380 to ptr
  %382 = load i32, ptr %381, align 4
  %383 = and i32 %382, 1
  %384 = icmp eq i32 %383, 0
  br i1 %384, label %392, label %394
385:
  %386 = add nsw i64 %329, 8
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = and i32 %388, 255
  %390 = icmp eq i32 %389, 6
  br i1 %390, label %391, label %394
391:
  br i1 %334, label %394, label %392
392:
  store i64 1, ptr %182, align 8
  %393 = load i64, ptr %40, align 8
  br label %394
394:
  %395 = phi i64 [ %301, %300 ], [ %307, %385 ], [ %307, %364 ], [ %307, %376 ], [ %307, %312 ], [ %307, %391 ], [ %307, %392 ], [ %307, %302 ], [ %307, %379 ]
  %396 = phi i64 [ %298, %300 ], [ %298, %385 ], [ %298, %364 ], [ %298, %376 ], [ %298, %312 ], [ %298, %391 ], [ %393, %392 ], [ %298, %302 ], [ %298, %379 ]
  %397 = phi i64 [ %296, %300 ], [ %296, %385 ], [ %296, %364 ], [ %296, %376 ], [ %296, %312 ], [ %296, %391 ], [ 1, %392 ], [ %296, %302 ], [ %296, %379 ]
  %398 = phi i1 [ false, %300 ], [ true, %385 ], [ true, %364 ], [ true, %376 ], [ true, %312 ], [ true, %391 ], [ true, %392 ], [ false, %302 ], [ true, %379 ]
  %399 = add nsw i64 %396, %299
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = lshr i32 %401, 1
  %403 = zext nneg i32 %402 to i64
  %404 = add nsw i64 %396, %395
  %405 = inttoptr i64 %404 to ptr
  %406 = load i32, ptr %405, align 4
  %407 = lshr i32 %406, 1
  %408 = icmp eq i32 %402, %407
  br i1 %408, label %409, label %461
409:
  br i1 %398, label %410, label %413
410:
  %411 = add i64 %399, 4
  %412 = add i64 %404, 4
  br label %420
413:
  %414 = add nsw i64 %399, 8
  %415 = add nsw i64 %404, 8
  br label %439
416:
  %417 = shl i64 %459, 2
  %418 = add i64 %417, %414
  %419 = add i64 %417, %415
  br label %420
420:
  %421 = phi i64 [ %411, %410 ], [ %418, %416 ]
  %422 = phi i64 [ %412, %410 ], [ %419, %416 ]
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = zext i32 %424 to i64
  %426 = inttoptr i64 %421 to ptr
  %427 = load i32, ptr %426, align 4
  %428 = zext i32 %427 to i64
  %429 = icmp eq i32 %424, %427
  br i1 %429, label %461, label %247
430:
  %431 = getelementptr inbounds nuw i64, ptr @2, i64 %273
  %432 = load i64, ptr %431, align 8
  br label %433
433:
  %434 = phi i64 [ 0, %291 ], [ %432, %430 ]
  %435 = icmp eq i64 %292, %434
  %436 = xor i1 %275, true
  %437 = and i1 %435, %436
  %438 = and i1 %260, %437
  br i1 %438, label %295, label %461
439:
  %440 = phi i64 [ 0, %413 ], [ %456, %455 ]
  %441 = shl nsw i64 %440, 2
  %442 = add nsw i64 %441, %414
  %443 = add nsw i64 %441, %415
  %444 = inttoptr i64 %442 to ptr
  %445 = load <8 x i32>, ptr %444, align 4
  %446 = inttoptr i64 %443 to ptr
  %447 = load <8 x i32>, ptr %446, align 4
  %448 = icmp ne <8 x i32> %445, %447
  %449 = bitcast <8 x i1> %448 to i8
  %450 = icmp eq i8 %449, 0
  br i1 %450, label %455, label %451
451:
  %452 = tail call i8 @llvm.cttz.i8(i8 %449, i1 true)
  %453 = zext nneg i8 %452 to i64
  %454 = or disjoint i64 %440, %453
  br label %458
455:
  %456 = add nuw nsw i64 %440, 8
  %457 = icmp samesign ult i64 %456, %403
  br i1 %457, label %439, label %458
458:
  %459 = phi i64 [ %454, %451 ], [ %456, %455 ]
  %460 = icmp slt i64 %459, %403
  br i1 %460, label %416, label %461
461:
  %462 = phi i64 [ %285, %433 ], [ %397, %420 ], [ %397, %458 ], [ %397, %394 ], [ %248, %294 ], [ %248, %247 ]
  %463 = icmp eq i64 %462, 0
  br label %469
464:
  %465 = add i32 %235, 1
  %466 = select i1 %470, i32 %465, i32 512
  store i32 %466, ptr %177, align 4
  %467 = trunc i64 %2 to i32
  %468 = select i1 %470, i32 %467, i32 0
  store i32 %468, ptr %234, align 4
  br i1 %470, label %802, label %787
469:
  %470 = phi i1 [ %463, %461 ], [ true, %243 ]
  store i64 %244, ptr %182, align 8
  %471 = icmp eq i64 %484, 1023
  br i1 %471, label %464, label %474
472:
  %473 = icmp eq i64 %484, 1023
  br i1 %473, label %476, label %474
474:
  %475 = phi i1 [ %470, %469 ], [ false, %479 ], [ true, %472 ]
  br label %481
476:
  %477 = add i32 %235, 1
  store i32 %477, ptr %177, align 4
  %478 = trunc i64 %2 to i32
  store i32 %478, ptr %234, align 4
  br label %802
479:
  %480 = icmp eq i64 %484, 1023
  br i1 %480, label %785, label %474
481:
  %482 = phi i1 [ %236, %233 ], [ %475, %474 ]
  %483 = phi i64 [ 0, %233 ], [ %484, %474 ]
  %484 = add nuw nsw i64 %483, 1
  br i1 %482, label %237, label %479
485:
  %486 = phi i64 [ %489, %231 ], [ %222, %229 ]
  %487 = icmp eq i64 %486, 0
  %488 = add nsw i64 %486, -1
  %489 = select i1 %487, i64 1022, i64 %488
  %490 = shl i64 %489, 2
  %491 = add i64 %490, %175
  %492 = inttoptr i64 %491 to ptr
  %493 = load i32, ptr %492, align 4
  %494 = zext i32 %493 to i64
  %495 = icmp eq i64 %2, %494
  br i1 %495, label %802, label %231
496:
  %497 = phi i64 [ 0, %207 ], [ %498, %758 ]
  %498 = add nuw nsw i64 %497, 1
  %499 = shl i64 %497, 2
  %500 = load i64, ptr %40, align 8
  %501 = add i64 %208, %499
  %502 = add i64 %501, %500
  %503 = inttoptr i64 %502 to ptr
  %504 = load i32, ptr %503, align 4
  %505 = zext i32 %504 to i64
  %506 = xor i64 %505, -7046029254386353131
  %507 = zext i64 %506 to i128
  %508 = mul nuw i128 %507, 15485907386658061715
  %509 = lshr i128 %508, 64
  %510 = xor i128 %509, %508
  %511 = trunc i128 %510 to i64
  %512 = and i64 %511, 4294967295
  %513 = mul nuw nsw i64 %512, 1023
  %514 = lshr i64 %513, 32
  %515 = shl nuw nsw i64 %514, 2
  %516 = add i64 %515, %175
  %517 = inttoptr i64 %516 to ptr
  %518 = load i32, ptr %517, align 4
  %519 = icmp eq i32 %518, %504
  br i1 %519, label %758, label %520
520:
  %521 = icmp eq i32 %518, 0
  br i1 %521, label %524, label %775
522:
  %523 = icmp eq i32 %783, 0
  br i1 %523, label %524, label %775
524:
  %525 = phi ptr [ %517, %520 ], [ %782, %522 ]
  %526 = load i32, ptr %177, align 4
  %527 = icmp ult i32 %526, 511
  br label %771
528:
  %529 = shl i64 %773, 2
  %530 = add i64 %529, %175
  %531 = inttoptr i64 %530 to ptr
  %532 = load i32, ptr %531, align 4
  %533 = icmp eq i32 %532, 0
  br i1 %533, label %763, label %534
534:
  %535 = load i64, ptr %182, align 8
  store i64 0, ptr %182, align 8
  %536 = icmp eq i32 %504, %532
  br i1 %536, label %760, label %537
537:
  %538 = phi i64 [ %688, %711 ], [ 0, %534 ]
  %539 = phi i32 [ %715, %711 ], [ %532, %534 ]
  %540 = phi i64 [ %718, %711 ], [ %505, %534 ]
  %541 = zext i32 %539 to i64
  %542 = and i64 %540, 1
  %543 = and i64 %542, %541
  %544 = icmp eq i64 %543, 0
  br i1 %544, label %545, label %751
545:
  %546 = and i64 %541, 1
  %547 = icmp ne i64 %546, 0
  %548 = and i64 %541, 255
  %549 = icmp eq i64 %548, 10
  %550 = or i1 %547, %549
  %551 = and i64 %541, 2
  %552 = icmp eq i64 %551, 0
  %553 = and i64 %541, 4
  %554 = select i1 %552, i64 %553, i64 %548
  %555 = select i1 %550, i64 1, i64 %554
  %556 = icmp ne i64 %542, 0
  %557 = and i64 %540, 255
  %558 = icmp eq i64 %557, 10
  %559 = or i1 %556, %558
  %560 = and i64 %540, 2
  %561 = icmp eq i64 %560, 0
  %562 = and i64 %540, 4
  %563 = select i1 %561, i64 %562, i64 %557
  %564 = select i1 %559, i64 1, i64 %563
  %565 = icmp ne i64 %555, %564
  %566 = icmp eq i64 %555, 1
  %567 = or i1 %565, %566
  br i1 %567, label %568, label %585
568:
  %569 = icmp eq i64 %555, %564
  %570 = icmp eq i64 %555, 14
  %571 = or i1 %569, %570
  %572 = icmp eq i64 %564, 14
  %573 = or i1 %572, %571
  br i1 %573, label %575, label %574
574:
  store i64 1, ptr %182, align 8
  br label %575
575:
  %576 = phi i64 [ %538, %568 ], [ 1, %574 ]
  br i1 %566, label %582, label %577
577:
  %578 = icmp samesign ult i64 %555, 7
  br i1 %578, label %579, label %582
579:
  %580 = getelementptr inbounds nuw i64, ptr @1, i64 %555
  %581 = load i64, ptr %580, align 8
  br label %582
582:
  %583 = phi i64 [ %581, %579 ], [ 2, %575 ], [ 0, %577 ]
  %584 = icmp samesign ult i64 %564, 7
  br i1 %584, label %720, label %723
585:
  br i1 %552, label %586, label %751
586:
  %587 = phi i64 [ %576, %723 ], [ %538, %585 ]
  %588 = icmp eq i64 %555, 4
  %589 = load i64, ptr %40, align 8
  %590 = shl nuw nsw i64 %541, 1
  br i1 %588, label %593, label %591
591:
  %592 = shl nuw nsw i64 %540, 1
  br label %685
593:
  %594 = add i64 %589, 4
  %595 = add i64 %594, %590
  %596 = inttoptr i64 %595 to ptr
  %597 = load i32, ptr %596, align 4
  %598 = shl nuw nsw i64 %540, 1
  %599 = add i64 %594, %598
  %600 = inttoptr i64 %599 to ptr
  %601 = load i32, ptr %600, align 4
  %602 = icmp eq i32 %597, %601
  br i1 %602, label %685, label %603
603:
  %604 = add nsw i64 %589, %590
  %605 = add i64 %604, 4
  %606 = inttoptr i64 %605 to ptr
  %607 = load i32, ptr %606, align 4
  %608 = zext i32 %607 to i64
  %609 = shl nuw nsw i64 %608, 1
  %610 = add nsw i64 %609, %589
  %611 = add i64 %610, 4
  %612 = inttoptr i64 %611 to ptr
  %613 = load i32, ptr %612, align 4
  %614 = add nsw i64 %589, %598
  %615 = add i64 %614, 4
  %616 = inttoptr i64 %615 to ptr
  %617 = load i32, ptr %616, align 4
  %618 = zext i32 %617 to i64
  %619 = shl nuw nsw i64 %618, 1
  %620 = add nsw i64 %619, %589
  %621 = add i64 %620, 4
  %622 = inttoptr i64 %621 to ptr
  %623 = load i32, ptr %622, align 4
  %624 = icmp eq i32 %623, 6
  %625 = icmp eq i32 %613, 6
  %626 = and i1 %625, %624
  br i1 %626, label %685, label %627
627:
  %628 = inttoptr i64 %620 to ptr
  %629 = load i32, ptr %628, align 4
  %630 = icmp ult i32 %629, 2
  br i1 %630, label %655, label %631
631:
  %632 = and i64 %541, 5
  %633 = icmp eq i64 %632, 4
  br i1 %633, label %634, label %648
634:
  %635 = inttoptr i64 %604 to ptr
  %636 = load i32, ptr %635, align 4
  %637 = and i32 %636, 1
  %638 = icmp eq i32 %637, 0
  br i1 %638, label %648, label %639
639:
  %640 = xor i32 %636, %629
  %641 = icmp ult i32 %640, 2
  br i1 %641, label %642, label %655
642:
  %643 = add nsw i64 %620, 8
  %644 = inttoptr i64 %643 to ptr
  %645 = load i32, ptr %644, align 4
  %646 = and i32 %645, 1
  %647 = icmp eq i32 %646, 0
  br i1 %647, label %683, label %655
648:
  %649 = add nsw i64 %610, 8
  %650 = inttoptr i64 %649 to ptr
  %651 = load i32, ptr %650, align 4
  %652 = and i32 %651, 255
  %653 = icmp ne i32 %652, 6
  %654 = or i1 %624, %653
  br i1 %654, label %655, label %683
655:
  %656 = inttoptr i64 %610 to ptr
  %657 = load i32, ptr %656, align 4
  %658 = icmp ult i32 %657, 2
  br i1 %658, label %685, label %659
659:
  %660 = and i64 %540, 7
  %661 = icmp eq i64 %660, 4
  br i1 %661, label %662, label %676
662:
  %663 = inttoptr i64 %614 to ptr
  %664 = load i32, ptr %663, align 4
  %665 = and i32 %664, 1
  %666 = icmp eq i32 %665, 0
  br i1 %666, label %676, label %667
667:
  %668 = xor i32 %664, %657
  %669 = icmp ult i32 %668, 2
  br i1 %669, label %670, label %685
670:
  %671 = add nsw i64 %610, 8
  %672 = inttoptr i64 %671 to ptr
  %673 = load i32, ptr %672, align 4
  %674 = and i32 %673, 1
  %675 = icmp eq i32 %674, 0
  br i1 %675, label %683, label %685
676:
  %677 = add nsw i64 %620, 8
  %678 = inttoptr i64 %677 to ptr
  %679 = load i32, ptr %678, align 4
  %680 = and i32 %679, 255
  %681 = icmp eq i32 %680, 6
  br i1 %681, label %682, label %685
682:
  br i1 %625, label %685, label %683
683:
  store i64 1, ptr %182, align 8
  %684 = load i64, ptr %40, align 8
  br label %685
685:
  %686 = phi i64 [ %592, %591 ], [ %598, %676 ], [ %598, %655 ], [ %598, %667 ], [ %598, %603 ], [ %598, %682 ], [ %598, %683 ], [ %598, %593 ], [ %598, %670 ]
  %687 = phi i64 [ %589, %591 ], [ %589, %676 ], [ %589, %655 ], [ %589, %667 ], [ %589, %603 ], [ %589, %682 ], [ %684, %683 ], [ %589, %593 ], [ %589, %670 ]
  %688 = phi i64 [ %587, %591 ], [ %587, %676 ], [ %587, %655 ], [ %587, %667 ], [ %587, %603 ], [ %587, %682 ], [ 1, %683 ], [ %587, %593 ], [ %587, %670 ]
  %689 = phi i1 [ false, %591 ], [ true, %676 ], [ true, %655 ], [ true, %667 ], [ true, %603 ], [ true, %682 ], [ true, %683 ], [ false, %593 ], [ true, %670 ]
  %690 = add nsw i64 %687, %590
  %691 = inttoptr i64 %690 to ptr
  %692 = load i32, ptr %691, align 4
  %693 = lshr i32 %692, 1
  %694 = zext nneg i32 %693 to i64
  %695 = add nsw i64 %687, %686
  %696 = inttoptr i64 %695 to ptr
  %697 = load i32, ptr %696, align 4
  %698 = lshr i32 %697, 1
  %699 = icmp eq i32 %693, %698
  br i1 %699, label %700, label %751
700:
  br i1 %689, label %701, label %704
701:
  %702 = add i64 %690, 4
  %703 = add i64 %695, 4
  br label %711
704:
  %705 = add nsw i64 %690, 8
  %706 = add nsw i64 %695, 8
  br label %729
707:
  %708 = shl i64 %749, 2
  %709 = add i64 %708, %705
  %710 = add i64 %708, %706
  br label %711
711:
  %712 = phi i64 [ %703, %701 ], [ %710, %707 ]
  %713 = phi i64 [ %702, %701 ], [ %709, %707 ]
  %714 = inttoptr i64 %713 to ptr
  %715 = load i32, ptr %714, align 4
  %716 = inttoptr i64 %712 to ptr
  %717 = load i32, ptr %716, align 4
  %718 = zext i32 %717 to i64
  %719 = icmp eq i32 %717, %715
  br i1 %719, label %751, label %537
720:
  %721 = getelementptr inbounds nuw i64, ptr @2, i64 %564
  %722 = load i64, ptr %721, align 8
  br label %723
723:
  %724 = phi i64 [ 0, %582 ], [ %722, %720 ]
  %725 = icmp eq i64 %583, %724
  %726 = xor i1 %566, true
  %727 = and i1 %725, %726
  %728 = and i1 %552, %727
  br i1 %728, label %586, label %751
729:
  %730 = phi i64 [ 0, %704 ], [ %746, %745 ]
  %731 = shl nsw i64 %730, 2
  %732 = add nsw i64 %731, %705
  %733 = add nsw i64 %731, %706
  %734 = inttoptr i64 %732 to ptr
  %735 = load <8 x i32>, ptr %734, align 4
  %736 = inttoptr i64 %733 to ptr
  %737 = load <8 x i32>, ptr %736, align 4
  %738 = icmp ne <8 x i32> %735, %737
  %739 = bitcast <8 x i1> %738 to i8
  %740 = icmp eq i8 %739, 0
  br i1 %740, label %745, label %741
741:
  %742 = tail call i8 @llvm.cttz.i8(i8 %739, i1 true)
  %743 = zext nneg i8 %742 to i64
  %744 = or disjoint i64 %730, %743
  br label %748
745:
  %746 = add nuw nsw i64 %730, 8
  %747 = icmp samesign ult i64 %746, %694
  br i1 %747, label %729, label %748
748:
  %749 = phi i64 [ %744, %741 ], [ %746, %745 ]
  %750 = icmp slt i64 %749, %694
  br i1 %750, label %707, label %751
751:
  %752 = phi i64 [ %576, %723 ], [ %688, %711 ], [ %688, %748 ], [ %688, %685 ], [ %538, %585 ], [ %538, %537 ]
  %753 = icmp eq i64 %752, 0
  br label %760
754:
  %755 = add i32 %526, 1
  %756 = select i1 %761, i32 %755, i32 512
  store i32 %756, ptr %177, align 4
  %757 = select i1 %761, i32 %504, i32 0
  store i32 %757, ptr %525, align 4
  br i1 %761, label %758, label %787
758:
  %759 = icmp eq i64 %498, %130
  br i1 %759, label %209, label %496
760:
  %761 = phi i1 [ %753, %751 ], [ true, %534 ]
  store i64 %535, ptr %182, align 8
  %762 = icmp eq i64 %774, 1023
  br i1 %762, label %754, label %765
763:
  %764 = icmp eq i64 %774, 1023
  br i1 %764, label %767, label %765
765:
  %766 = phi i1 [ %761, %760 ], [ false, %769 ], [ true, %763 ]
  br label %771
767:
  %768 = add i32 %526, 1
  store i32 %768, ptr %177, align 4
  store i32 %504, ptr %525, align 4
  br label %758
769:
  %770 = icmp eq i64 %774, 1023
  br i1 %770, label %785, label %765
771:
  %772 = phi i1 [ %527, %524 ], [ %766, %765 ]
  %773 = phi i64 [ 0, %524 ], [ %774, %765 ]
  %774 = add nuw nsw i64 %773, 1
  br i1 %772, label %528, label %769
775:
  %776 = phi i64 [ %779, %522 ], [ %514, %520 ]
  %777 = icmp eq i64 %776, 0
  %778 = add nsw i64 %776, -1
  %779 = select i1 %777, i64 1022, i64 %778
  %780 = shl i64 %779, 2
  %781 = add i64 %780, %175
  %782 = inttoptr i64 %781 to ptr
  %783 = load i32, ptr %782, align 4
  %784 = icmp eq i32 %783, %504
  br i1 %784, label %758, label %522
785:
  %786 = phi ptr [ %234, %479 ], [ %525, %769 ]
  store i32 512, ptr %177, align 4
  store i32 0, ptr %786, align 4
  br label %787
787:
  %788 = load i64, ptr %40, align 8
  %789 = or disjoint i64 %42, 8
  %790 = add i64 %789, %788
  call fastcc void @count_smaller_1(ptr %5, i64 %0, i64 %790, i64 %130, i64 %2)
  br label %802
791:
  %792 = phi i64 [ %41, %89 ], [ %85, %92 ]
  %793 = phi i64 [ %87, %89 ], [ %74, %92 ]
  %794 = or disjoint i64 %42, 8
  %795 = add i64 %792, %794
  %796 = add i64 %0, 48
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = add nuw nsw i64 %793, 7
  %800 = lshr i64 %799, 3
  %801 = icmp eq i64 %800, 0
  br i1 %801, label %810, label %829
802:
  %803 = add i64 %0, 40
  %804 = inttoptr i64 %803 to ptr
  %805 = load i64, ptr %804, align 8
  %806 = icmp eq i64 %805, 0
  br i1 %806, label %807, label %864
807:
  store i64 %8, ptr %21, align 8
  %808 = shl i64 %1, 32
  %809 = or disjoint i64 %808, 26
  store i64 %809, ptr %19, align 8
  br label %864
810:
  %811 = shl i64 %793, 2
  %812 = add nsw i64 %798, %811
  store i64 %812, ptr %797, align 8
  %813 = load i64, ptr %40, align 8
  %814 = add nsw i64 %813, %42
  %815 = inttoptr i64 %814 to ptr
  %816 = load i32, ptr %815, align 4
  %817 = lshr i32 %816, 1
  %818 = zext nneg i32 %817 to i64
  %819 = xor i64 %793, -1
  %820 = add nsw i64 %818, %819
  %821 = add nuw i64 %820, 7
  %822 = lshr i64 %821, 3
  %823 = icmp slt i64 %820, 1
  %824 = icmp eq i64 %822, 0
  %825 = select i1 %823, i1 true, i1 %824
  br i1 %825, label %841, label %826
826:
  %827 = add i64 %795, 4
  %828 = add i64 %827, %811
  br label %849
829:
  %830 = phi i64 [ %832, %829 ], [ %800, %791 ]
  %831 = phi i64 [ %833, %829 ], [ 0, %791 ]
  %832 = add nsw i64 %830, -1
  %833 = add nuw i64 %831, 8
  %834 = shl nsw i64 %831, 2
  %835 = add nsw i64 %834, %795
  %836 = add nsw i64 %834, %798
  %837 = inttoptr i64 %835 to ptr
  %838 = load <8 x i32>, ptr %837, align 4
  %839 = inttoptr i64 %836 to ptr
  store <8 x i32> %838, ptr %839, align 4
  %840 = icmp samesign ugt i64 %830, 1
  br i1 %840, label %829, label %810
841:
  %842 = shl nsw i64 %820, 2
  %843 = add nsw i64 %842, %812
  store i64 %843, ptr %797, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @intern_5(ptr %6, i64 %0, i64 %798, i64 0)
  %844 = load i64, ptr %6, align 8
  %845 = add i64 %0, 40
  %846 = inttoptr i64 %845 to ptr
  %847 = load i64, ptr %846, align 8
  %848 = icmp eq i64 %847, 0
  br i1 %848, label %861, label %864
849:
  %850 = phi i64 [ %853, %849 ], [ 0, %826 ]
  %851 = phi i64 [ %852, %849 ], [ %822, %826 ]
  %852 = add nsw i64 %851, -1
  %853 = add nuw i64 %850, 8
  %854 = shl nsw i64 %850, 2
  %855 = add nsw i64 %828, %854
  %856 = add nsw i64 %854, %812
  %857 = inttoptr i64 %855 to ptr
  %858 = load <8 x i32>, ptr %857, align 4
  %859 = inttoptr i64 %856 to ptr
  store <8 x i32> %858, ptr %859, align 4
  %860 = icmp samesign ugt i64 %851, 1
  br i1 %860, label %849, label %841
861:
  store i64 %8, ptr %21, align 8
  %862 = shl i64 %844, 32
  %863 = or disjoint i64 %862, 26
  store i64 %863, ptr %19, align 8
  br label %864
864:
  %865 = phi i64 [ %1, %807 ], [ %27, %3 ], [ 0, %33 ], [ %1, %802 ], [ %844, %841 ], [ %844, %861 ]
  ret i64 %865
}
define internal fastcc void @unite_9(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @merge_items_4(ptr %6, i64 %1, i64 %81, i64 %85, i64 %86, i64 %90, i64 %80)
  %91 = load i64, ptr %6, align 8
  %92 = sub nsw i64 %91, %80
  %93 = ashr i64 %92, 2
  store i64 0, ptr %7, align 8
  call fastcc void @intern_distinct_3(ptr %7, i64 %1, i64 %80, i64 %80, i64 %93)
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
  call fastcc void @insert_element_8(ptr %5, i64 %1, i64 %32, i64 %105)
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
  call fastcc void @unite_9(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @select_elements_10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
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
  %35 = phi i64 [ %31, %5 ], [ 0, %40 ], [ %760, %758 ], [ %760, %819 ]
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
  br label %758
61:
  %62 = zext nneg i32 %56 to i64
  %63 = add i64 %51, 8
  %64 = shl nsw i64 %3, 1
  %65 = add i64 %1, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = add nsw i64 %1, 36348416
  %68 = add nsw i64 %1, 35914240
  %69 = add i64 %64, 8
  %70 = icmp eq i64 %4, 34
  br label %765
71:
  %72 = load i64, ptr %50, align 8
  %73 = add nsw i64 %72, %64
  %74 = add i64 %73, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = zext i32 %76 to i64
  %78 = and i32 %773, 1
  %79 = icmp ne i32 %78, 0
  %80 = and i64 %774, 255
  %81 = icmp eq i64 %80, 10
  %82 = or i1 %79, %81
  %83 = and i32 %773, 2
  %84 = icmp eq i32 %83, 0
  %85 = and i64 %774, 4
  %86 = select i1 %84, i64 %85, i64 %80
  %87 = select i1 %82, i64 1, i64 %86
  %88 = icmp eq i64 %87, %77
  %89 = icmp eq i32 %76, 14
  %90 = or i1 %89, %88
  %91 = icmp eq i64 %87, 14
  %92 = or i1 %91, %90
  br i1 %92, label %96, label %93
93:
  %94 = load i64, ptr %66, align 8
  %95 = or i64 %94, 1
  store i64 %95, ptr %66, align 8
  br label %752
96:
  %97 = and i64 %774, 3
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %99, label %752
99:
  %100 = inttoptr i64 %73 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = icmp ult i32 %101, 2
  br i1 %102, label %752, label %103
103:
  %104 = lshr i32 %101, 1
  %105 = zext nneg i32 %104 to i64
  %106 = icmp ugt i32 %101, 257
  br i1 %106, label %749, label %107
107:
  %108 = and i32 %773, 4
  %109 = icmp eq i32 %108, 0
  %110 = shl nuw nsw i64 %774, 1
  br i1 %109, label %118, label %111
111:
  %112 = or disjoint i64 %110, 4
  %113 = add i64 %112, %72
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = xor i64 %116, -7046029254386353131
  br label %118
118:
  %119 = phi i64 [ %117, %111 ], [ -7046029254386353131, %107 ]
  %120 = add nsw i64 %72, %110
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = icmp ult i32 %122, 2
  br i1 %123, label %140, label %124
124:
  %125 = add nsw i64 %120, 8
  %126 = inttoptr i64 %125 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = zext i32 %127 to i64
  %129 = and i32 %127, 1
  %130 = icmp ne i32 %129, 0
  %131 = and i64 %128, 255
  %132 = icmp eq i64 %131, 10
  %133 = or i1 %130, %132
  %134 = and i32 %127, 2
  %135 = icmp eq i32 %134, 0
  %136 = and i64 %128, 4
  %137 = select i1 %135, i64 %136, i64 %131
  %138 = xor i64 %137, -2960836687051489901
  %139 = select i1 %133, i64 -2960836687051489902, i64 %138
  br label %140
140:
  %141 = phi i64 [ %139, %124 ], [ -2960836687051489901, %118 ]
  %142 = zext i64 %119 to i128
  %143 = zext i64 %141 to i128
  %144 = mul nuw i128 %143, %142
  %145 = lshr i128 %144, 64
  %146 = xor i128 %145, %144
  %147 = trunc i128 %146 to i64
  %148 = and i64 %147, 15
  %149 = shl nuw nsw i64 %148, 12
  %150 = add nsw i64 %67, %149
  %151 = add i64 %150, 4092
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = icmp eq i32 %153, 512
  br i1 %154, label %749, label %155
155:
  %156 = load i64, ptr %66, align 8
  %157 = icmp eq i64 %156, 0
  br i1 %157, label %158, label %749
158:
  %159 = shl nuw nsw i64 %148, 32
  %160 = or i64 %159, %3
  %161 = xor i64 %160, -7046029254386353131
  %162 = zext i64 %161 to i128
  %163 = mul nuw i128 %162, 15485907386658061765
  %164 = lshr i128 %163, 64
  %165 = xor i128 %164, %163
  %166 = trunc i128 %165 to i64
  %167 = and i64 %166, 32752
  %168 = add nsw i64 %68, %167
  %169 = add i64 %168, 8
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = inttoptr i64 %168 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = and i64 %171, 4294967295
  %175 = icmp ne i64 %173, %160
  %176 = icmp ne i64 %174, 86
  %177 = or i1 %175, %176
  %178 = icmp ult i64 %171, 4294967296
  %179 = or i1 %178, %177
  br i1 %179, label %460, label %184
180:
  %181 = load i64, ptr %66, align 8
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %183, label %184
183:
  store i64 %160, ptr %172, align 8
  store i64 1108101562454, ptr %170, align 8
  br label %184
184:
  %185 = xor i64 %774, -7046029254386353131
  %186 = zext i64 %185 to i128
  %187 = mul nuw i128 %186, 15485907386658061715
  %188 = lshr i128 %187, 64
  %189 = xor i128 %188, %187
  %190 = trunc i128 %189 to i64
  %191 = and i64 %190, 4294967295
  %192 = mul nuw nsw i64 %191, 1023
  %193 = lshr i64 %192, 32
  %194 = shl nuw nsw i64 %193, 2
  %195 = add i64 %194, %150
  %196 = inttoptr i64 %195 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = icmp eq i32 %197, %773
  br i1 %198, label %753, label %199
199:
  %200 = icmp eq i32 %197, 0
  br i1 %200, label %203, label %450
201:
  %202 = icmp eq i32 %458, 0
  br i1 %202, label %203, label %450
203:
  %204 = phi ptr [ %196, %199 ], [ %457, %201 ]
  %205 = load i32, ptr %152, align 4
  %206 = icmp ult i32 %205, 511
  br label %446
207:
  %208 = shl i64 %448, 2
  %209 = add i64 %208, %150
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = icmp eq i32 %211, 0
  br i1 %212, label %439, label %213
213:
  %214 = load i64, ptr %66, align 8
  store i64 0, ptr %66, align 8
  %215 = icmp eq i32 %773, %211
  br i1 %215, label %433, label %216
216:
  %217 = phi i64 [ %367, %390 ], [ 0, %213 ]
  %218 = phi i32 [ %397, %390 ], [ %211, %213 ]
  %219 = phi i64 [ %395, %390 ], [ %774, %213 ]
  %220 = zext i32 %218 to i64
  %221 = and i64 %220, 1
  %222 = and i64 %221, %219
  %223 = icmp eq i64 %222, 0
  br i1 %223, label %224, label %430
224:
  %225 = icmp ne i64 %221, 0
  %226 = and i64 %220, 255
  %227 = icmp eq i64 %226, 10
  %228 = or i1 %225, %227
  %229 = and i64 %220, 2
  %230 = icmp eq i64 %229, 0
  %231 = and i64 %220, 4
  %232 = select i1 %230, i64 %231, i64 %226
  %233 = select i1 %228, i64 1, i64 %232
  %234 = and i64 %219, 1
  %235 = icmp ne i64 %234, 0
  %236 = and i64 %219, 255
  %237 = icmp eq i64 %236, 10
  %238 = or i1 %235, %237
  %239 = and i64 %219, 2
  %240 = icmp eq i64 %239, 0
  %241 = and i64 %219, 4
  %242 = select i1 %240, i64 %241, i64 %236
  %243 = select i1 %238, i64 1, i64 %242
  %244 = icmp ne i64 %233, %243
  %245 = icmp eq i64 %233, 1
  %246 = or i1 %244, %245
  br i1 %246, label %247, label %264
247:
  %248 = icmp eq i64 %233, %243
  %249 = icmp eq i64 %233, 14
  %250 = or i1 %248, %249
  %251 = icmp eq i64 %243, 14
  %252 = or i1 %251, %250
  br i1 %252, label %254, label %253
253:
  store i64 1, ptr %66, align 8
  br label %254
254:
  %255 = phi i64 [ %217, %247 ], [ 1, %253 ]
  br i1 %245, label %261, label %256
256:
  %257 = icmp samesign ult i64 %233, 7
  br i1 %257, label %258, label %261
258:
  %259 = getelementptr inbounds nuw i64, ptr @1, i64 %233
  %260 = load i64, ptr %259, align 8
  br label %261
261:
  %262 = phi i64 [ %260, %258 ], [ 2, %254 ], [ 0, %256 ]
  %263 = icmp samesign ult i64 %243, 7
  br i1 %263, label %399, label %402
264:
  br i1 %230, label %265, label %430
265:
  %266 = phi i64 [ %255, %402 ], [ %217, %264 ]
  %267 = icmp eq i64 %233, 4
  %268 = load i64, ptr %50, align 8
  %269 = shl nuw nsw i64 %220, 1
  br i1 %267, label %272, label %270
270:
  %271 = shl nuw nsw i64 %219, 1
  br label %364
272:
  %273 = add i64 %268, 4
  %274 = add i64 %273, %269
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = shl nuw nsw i64 %219, 1
  %278 = add i64 %273, %277
  %279 = inttoptr i64 %278 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = icmp eq i32 %276, %280
  br i1 %281, label %364, label %282
282:
  %283 = add nsw i64 %268, %269
  %284 = add i64 %283, 4
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = zext i32 %286 to i64
  %288 = shl nuw nsw i64 %287, 1
  %289 = add nsw i64 %288, %268
  %290 = add i64 %289, 4
  %291 = inttoptr i64 %290 to ptr
  %292 = load i32, ptr %291, align 4
  %293 = add nsw i64 %268, %277
  %294 = add i64 %293, 4
  %295 = inttoptr i64 %294 to ptr
  %296 = load i32, ptr %295, align 4
  %297 = zext i32 %296 to i64
  %298 = shl nuw nsw i64 %297, 1
  %299 = add nsw i64 %298, %268
  %300 = add i64 %299, 4
  %301 = inttoptr i64 %300 to ptr
  %302 = load i32, ptr %301, align 4
  %303 = icmp eq i32 %302, 6
  %304 = icmp eq i32 %292, 6
  %305 = and i1 %304, %303
  br i1 %305, label %364, label %306
306:
  %307 = inttoptr i64 %299 to ptr
  %308 = load i32, ptr %307, align 4
  %309 = icmp ult i32 %308, 2
  br i1 %309, label %334, label %310
310:
  %311 = and i64 %220, 5
  %312 = icmp eq i64 %311, 4
  br i1 %312, label %313, label %327
313:
  %314 = inttoptr i64 %283 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = and i32 %315, 1
  %317 = icmp eq i32 %316, 0
  br i1 %317, label %327, label %318
318:
  %319 = xor i32 %315, %308
  %320 = icmp ult i32 %319, 2
  br i1 %320, label %321, label %334
321:
  %322 = add nsw i64 %299, 8
  %323 = inttoptr i64 %322 to ptr
  %324 = load i32, ptr %323, align 4
  %325 = and i32 %324, 1
  %326 = icmp eq i32 %325, 0
  br i1 %326, label %362, label %334
327:
  %328 = add nsw i64 %289, 8
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = and i32 %330, 255
  %332 = icmp ne i32 %331, 6
  %333 = or i1 %332, %303
  br i1 %333, label %334, label %362
334:
  %335 = inttoptr i64 %289 to ptr
  %336 = load i32, ptr %335, align 4
  %337 = icmp ult i32 %336, 2
  br i1 %337, label %364, label %338
338:
  %339 = and i64 %219, 7
  %340 = icmp eq i64 %339, 4
  br i1 %340, label %341, label %355
341:
  %342 = inttoptr i64 %293 to ptr
  %343 = load i32, ptr %342, align 4
  %344 = and i32 %343, 1
  %345 = icmp eq i32 %344, 0
  br i1 %345, label %355, label %346
346:
  %347 = xor i32 %343, %336
  %348 = icmp ult i32 %347, 2
  br i1 %348, label %349, label %364
349:
  %350 = add nsw i64 %289, 8
  %351 = inttoptr i64 %350 to ptr
  %352 = load i32, ptr %351, align 4
  %353 = and i32 %352, 1
  %354 = icmp eq i32 %353, 0
  br i1 %354, label %362, label %364
355:
  %356 = add nsw i64 %299, 8
  %357 = inttoptr i64 %356 to ptr
  %358 = load i32, ptr %357, align 4
  %359 = and i32 %358, 255
  %360 = icmp eq i32 %359, 6
  br i1 %360, label %361, label %364
361:
  br i1 %304, label %364, label %362
362:
  store i64 1, ptr %66, align 8
  %363 = load i64, ptr %50, align 8
  br label %364
364:
  %365 = phi i64 [ %271, %270 ], [ %277, %355 ], [ %277, %334 ], [ %277, %346 ], [ %277, %282 ], [ %277, %361 ], [ %277, %362 ], [ %277, %272 ], [ %277, %349 ]
  %366 = phi i64 [ %268, %270 ], [ %268, %355 ], [ %268, %334 ], [ %268, %346 ], [ %268, %282 ], [ %268, %361 ], [ %363, %362 ], [ %268, %272 ], [ %268, %349 ]
  %367 = phi i64 [ %266, %270 ], [ %266, %355 ], [ %266, %334 ], [ %266, %346 ], [ %266, %282 ], [ %266, %361 ], [ 1, %362 ], [ %266, %272 ], [ %266, %349 ]
  %368 = phi i1 [ false, %270 ], [ true, %355 ], [ true, %334 ], [ true, %346 ], [ true, %282 ], [ true, %361 ], [ true, %362 ], [ false, %272 ], [ true, %349 ]
  %369 = add nsw i64 %366, %269
  %370 = inttoptr i64 %369 to ptr
  %371 = load i32, ptr %370, align 4
  %372 = lshr i32 %371, 1
  %373 = zext nneg i32 %372 to i64
  %374 = add nsw i64 %366, %365
  %375 = inttoptr i64 %374 to ptr
  %376 = load i32, ptr %375, align 4
  %377 = lshr i32 %376, 1
  %378 = icmp eq i32 %372, %377
  br i1 %378, label %379, label %430
379:
  br i1 %368, label %380, label %383
380:
  %381 = add i64 %369, 4
  %382 = add i64 %374, 4
  br label %390
383:
  %384 = add nsw i64 %369, 8
  %385 = add nsw i64 %374, 8
  br label %408
386:
  %387 = shl i64 %428, 2
  %388 = add i64 %387, %384
  %389 = add i64 %387, %385
  br label %390
390:
  %391 = phi i64 [ %381, %380 ], [ %388, %386 ]
  %392 = phi i64 [ %382, %380 ], [ %389, %386 ]
  %393 = inttoptr i64 %392 to ptr
  %394 = load i32, ptr %393, align 4
  %395 = zext i32 %394 to i64
  %396 = inttoptr i64 %391 to ptr
  %397 = load i32, ptr %396, align 4
  %398 = icmp eq i32 %394, %397
  br i1 %398, label %430, label %216
399:
  %400 = getelementptr inbounds nuw i64, ptr @2, i64 %243
  %401 = load i64, ptr %400, align 8
  br label %402
402:
  %403 = phi i64 [ 0, %261 ], [ %401, %399 ]
  %404 = icmp eq i64 %262, %403
  %405 = xor i1 %245, true
  %406 = and i1 %404, %405
  %407 = and i1 %230, %406
  br i1 %407, label %265, label %430
408:
  %409 = phi i64 [ 0, %383 ], [ %425, %424 ]
  %410 = shl nsw i64 %409, 2
  %411 = add nsw i64 %410, %384
  %412 = add nsw i64 %410, %385
  %413 = inttoptr i64 %411 to ptr
  %414 = load <8 x i32>, ptr %413, align 4
  %415 = inttoptr i64 %412 to ptr
  %416 = load <8 x i32>, ptr %415, align 4
  %417 = icmp ne <8 x i32> %414, %416
  %418 = bitcast <8 x i1> %417 to i8
  %419 = icmp eq i8 %418, 0
  br i1 %419, label %424, label %420
420:
  %421 = tail call i8 @llvm.cttz.i8(i8 %418, i1 true)
  %422 = zext nneg i8 %421 to i64
  %423 = or disjoint i64 %409, %422
  br label %427
424:
  %425 = add nuw nsw i64 %409, 8
  %426 = icmp samesign ult i64 %425, %373
  br i1 %426, label %408, label %427
427:
  %428 = phi i64 [ %423, %420 ], [ %425, %424 ]
  %429 = icmp slt i64 %428, %373
  br i1 %429, label %386, label %430
430:
  %431 = phi i64 [ %255, %402 ], [ %367, %390 ], [ %367, %427 ], [ %367, %364 ], [ %217, %264 ], [ %217, %216 ]
  %432 = icmp eq i64 %431, 0
  br label %433
433:
  %434 = phi i1 [ %432, %430 ], [ true, %213 ]
  store i64 %214, ptr %66, align 8
  br label %439
435:
  %436 = add i32 %205, 1
  %437 = select i1 %440, i32 %436, i32 512
  store i32 %437, ptr %152, align 4
  %438 = select i1 %440, i32 %773, i32 0
  store i32 %438, ptr %204, align 4
  br i1 %440, label %753, label %749
439:
  %440 = phi i1 [ %434, %433 ], [ true, %207 ]
  %441 = icmp eq i64 %449, 1023
  br i1 %441, label %435, label %442
442:
  %443 = phi i1 [ %440, %439 ], [ false, %444 ]
  br label %446
444:
  %445 = icmp eq i64 %449, 1023
  br i1 %445, label %747, label %442
446:
  %447 = phi i1 [ %206, %203 ], [ %443, %442 ]
  %448 = phi i64 [ 0, %203 ], [ %449, %442 ]
  %449 = add nuw nsw i64 %448, 1
  br i1 %447, label %207, label %444
450:
  %451 = phi i64 [ %454, %201 ], [ %193, %199 ]
  %452 = icmp eq i64 %451, 0
  %453 = add nsw i64 %451, -1
  %454 = select i1 %452, i64 1022, i64 %453
  %455 = shl i64 %454, 2
  %456 = add i64 %455, %150
  %457 = inttoptr i64 %456 to ptr
  %458 = load i32, ptr %457, align 4
  %459 = icmp eq i32 %458, %773
  br i1 %459, label %753, label %201
460:
  %461 = phi i64 [ %462, %724 ], [ 0, %158 ]
  %462 = add nuw nsw i64 %461, 1
  %463 = shl i64 %461, 2
  %464 = load i64, ptr %50, align 8
  %465 = add i64 %69, %463
  %466 = add i64 %465, %464
  %467 = inttoptr i64 %466 to ptr
  %468 = load i32, ptr %467, align 4
  %469 = zext i32 %468 to i64
  %470 = xor i64 %469, -7046029254386353131
  %471 = zext i64 %470 to i128
  %472 = mul nuw i128 %471, 15485907386658061715
  %473 = lshr i128 %472, 64
  %474 = xor i128 %473, %472
  %475 = trunc i128 %474 to i64
  %476 = and i64 %475, 4294967295
  %477 = mul nuw nsw i64 %476, 1023
  %478 = lshr i64 %477, 32
  %479 = shl nuw nsw i64 %478, 2
  %480 = add i64 %479, %150
  %481 = inttoptr i64 %480 to ptr
  %482 = load i32, ptr %481, align 4
  %483 = icmp eq i32 %482, %468
  br i1 %483, label %724, label %484
484:
  %485 = icmp eq i32 %482, 0
  br i1 %485, label %488, label %737
486:
  %487 = icmp eq i32 %745, 0
  br i1 %487, label %488, label %737
488:
  %489 = phi ptr [ %481, %484 ], [ %744, %486 ]
  %490 = load i32, ptr %152, align 4
  %491 = icmp ult i32 %490, 511
  br label %733
492:
  %493 = shl i64 %735, 2
  %494 = add i64 %493, %150
  %495 = inttoptr i64 %494 to ptr
  %496 = load i32, ptr %495, align 4
  %497 = icmp eq i32 %496, 0
  br i1 %497, label %726, label %498
498:
  %499 = load i64, ptr %66, align 8
  store i64 0, ptr %66, align 8
  %500 = icmp eq i32 %468, %496
  br i1 %500, label %718, label %501
501:
  %502 = phi i64 [ %652, %675 ], [ 0, %498 ]
  %503 = phi i32 [ %679, %675 ], [ %496, %498 ]
  %504 = phi i64 [ %682, %675 ], [ %469, %498 ]
  %505 = zext i32 %503 to i64
  %506 = and i64 %504, 1
  %507 = and i64 %506, %505
  %508 = icmp eq i64 %507, 0
  br i1 %508, label %509, label %715
509:
  %510 = and i64 %505, 1
  %511 = icmp ne i64 %510, 0
  %512 = and i64 %505, 255
  %513 = icmp eq i64 %512, 10
  %514 = or i1 %511, %513
  %515 = and i64 %505, 2
  %516 = icmp eq i64 %515, 0
  %517 = and i64 %505, 4
  %518 = select i1 %516, i64 %517, i64 %512
  %519 = select i1 %514, i64 1, i64 %518
  %520 = icmp ne i64 %506, 0
  %521 = and i64 %504, 255
  %522 = icmp eq i64 %521, 10
  %523 = or i1 %520, %522
  %524 = and i64 %504, 2
  %525 = icmp eq i64 %524, 0
  %526 = and i64 %504, 4
  %527 = select i1 %525, i64 %526, i64 %521
  %528 = select i1 %523, i64 1, i64 %527
  %529 = icmp ne i64 %519, %528
  %530 = icmp eq i64 %519, 1
  %531 = or i1 %529, %530
  br i1 %531, label %532, label %549
532:
  %533 = icmp eq i64 %519, %528
  %534 = icmp eq i64 %519, 14
  %535 = or i1 %533, %534
  %536 = icmp eq i64 %528, 14
  %537 = or i1 %536, %535
  br i1 %537, label %539, label %538
538:
  store i64 1, ptr %66, align 8
  br label %539
539:
  %540 = phi i64 [ %502, %532 ], [ 1, %538 ]
  br i1 %530, label %546, label %541
541:
  %542 = icmp samesign ult i64 %519, 7
  br i1 %542, label %543, label %546
543:
  %544 = getelementptr inbounds nuw i64, ptr @1, i64 %519
  %545 = load i64, ptr %544, align 8
  br label %546
546:
  %547 = phi i64 [ %545, %543 ], [ 2, %539 ], [ 0, %541 ]
  %548 = icmp samesign ult i64 %528, 7
  br i1 %548, label %684, label %687
549:
  br i1 %516, label %550, label %715
550:
  %551 = phi i64 [ %540, %687 ], [ %502, %549 ]
  %552 = icmp eq i64 %519, 4
  %553 = load i64, ptr %50, align 8
  %554 = shl nuw nsw i64 %505, 1
  br i1 %552, label %557, label %555
555:
  %556 = shl nuw nsw i64 %504, 1
  br label %649
557:
  %558 = add i64 %553, 4
  %559 = add i64 %558, %554
  %560 = inttoptr i64 %559 to ptr
  %561 = load i32, ptr %560, align 4
  %562 = shl nuw nsw i64 %504, 1
  %563 = add i64 %558, %562
  %564 = inttoptr i64 %563 to ptr
  %565 = load i32, ptr %564, align 4
  %566 = icmp eq i32 %561, %565
  br i1 %566, label %649, label %567
567:
  %568 = add nsw i64 %553, %554
  %569 = add i64 %568, 4
  %570 = inttoptr i64 %569 to ptr
  %571 = load i32, ptr %570, align 4
  %572 = zext i32 %571 to i64
  %573 = shl nuw nsw i64 %572, 1
  %574 = add nsw i64 %573, %553
  %575 = add i64 %574, 4
  %576 = inttoptr i64 %575 to ptr
  %577 = load i32, ptr %576, align 4
  %578 = add nsw i64 %553, %562
  %579 = add i64 %578, 4
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = zext i32 %581 to i64
  %583 = shl nuw nsw i64 %582, 1
  %584 = add nsw i64 %583, %553
  %585 = add i64 %584, 4
  %586 = inttoptr i64 %585 to ptr
  %587 = load i32, ptr %586, align 4
  %588 = icmp eq i32 %587, 6
  %589 = icmp eq i32 %577, 6
  %590 = and i1 %589, %588
  br i1 %590, label %649, label %591
591:
  %592 = inttoptr i64 %584 to ptr
  %593 = load i32, ptr %592, align 4
  %594 = icmp ult i32 %593, 2
  br i1 %594, label %619, label %595
595:
  %596 = and i64 %505, 5
  %597 = icmp eq i64 %596, 4
  br i1 %597, label %598, label %612
598:
  %599 = inttoptr i64 %568 to ptr
  %600 = load i32, ptr %599, align 4
  %601 = and i32 %600, 1
  %602 = icmp eq i32 %601, 0
  br i1 %602, label %612, label %603
603:
  %604 = xor i32 %600, %593
  %605 = icmp ult i32 %604, 2
  br i1 %605, label %606, label %619
606:
  %607 = add nsw i64 %584, 8
  %608 = inttoptr i64 %607 to ptr
  %609 = load i32, ptr %608, align 4
  %610 = and i32 %609, 1
  %611 = icmp eq i32 %610, 0
  br i1 %611, label %647, label %619
612:
  %613 = add nsw i64 %574, 8
  %614 = inttoptr i64 %613 to ptr
  %615 = load i32, ptr %614, align 4
  %616 = and i32 %615, 255
  %617 = icmp ne i32 %616, 6
  %618 = or i1 %617, %588
  br i1 %618, label %619, label %647
619:
  %620 = inttoptr i64 %574 to ptr
  %621 = load i32, ptr %620, align 4
  %622 = icmp ult i32 %621, 2
  br i1 %622, label %649, label %623
623:
  %624 = and i64 %504, 7
  %625 = icmp eq i64 %624, 4
  br i1 %625, label %626, label %640
626:
  %627 = inttoptr i64 %578 to ptr
  %628 = load i32, ptr %627, align 4
  %629 = and i32 %628, 1
  %630 = icmp eq i32 %629, 0
  br i1 %630, label %640, label %631
631:
  %632 = xor i32 %628, %621
  %633 = icmp ult i32 %632, 2
  br i1 %633, label %634, label %649
634:
  %635 = add nsw i64 %574, 8
  %636 = inttoptr i64 %635 to ptr
  %637 = load i32, ptr %636, align 4
  %638 = and i32 %637, 1
  %639 = icmp eq i32 %638, 0
  br i1 %639, label %647, label %649
640:
  %641 = add nsw i64 %584, 8
  %642 = inttoptr i64 %641 to ptr
  %643 = load i32, ptr %642, align 4
  %644 = and i32 %643, 255
  %645 = icmp eq i32 %644, 6
  br i1 %645, label %646, label %649
646:
  br i1 %589, label %649, label %647
647:
  store i64 1, ptr %66, align 8
  %648 = load i64, ptr %50, align 8
  br label %649
649:
  %650 = phi i64 [ %556, %555 ], [ %562, %640 ], [ %562, %619 ], [ %562, %631 ], [ %562, %567 ], [ %562, %646 ], [ %562, %647 ], [ %562, %557 ], [ %562, %634 ]
  %651 = phi i64 [ %553, %555 ], [ %553, %640 ], [ %553, %619 ], [ %553, %631 ], [ %553, %567 ], [ %553, %646 ], [ %648, %647 ], [ %553, %557 ], [ %553, %634 ]
  %652 = phi i64 [ %551, %555 ], [ %551, %640 ], [ %551, %619 ], [ %551, %631 ], [ %551, %567 ], [ %551, %646 ], [ 1, %647 ], [ %551, %557 ], [ %551, %634 ]
  %653 = phi i1 [ false, %555 ], [ true, %640 ], [ true, %619 ], [ true, %631 ], [ true, %567 ], [ true, %646 ], [ true, %647 ], [ false, %557 ], [ true, %634 ]
  %654 = add nsw i64 %651, %554
  %655 = inttoptr i64 %654 to ptr
  %656 = load i32, ptr %655, align 4
  %657 = lshr i32 %656, 1
  %658 = zext nneg i32 %657 to i64
  %659 = add nsw i64 %651, %650
  %660 = inttoptr i64 %659 to ptr
  %661 = load i32, ptr %660, align 4
  %662 = lshr i32 %661, 1
  %663 = icmp eq i32 %657, %662
  br i1 %663, label %664, label %715
664:
  br i1 %653, label %665, label %668
665:
  %666 = add i64 %654, 4
  %667 = add i64 %659, 4
  br label %675
668:
  %669 = add nsw i64 %654, 8
  %670 = add nsw i64 %659, 8
  br label %693
671:
  %672 = shl i64 %713, 2
  %673 = add i64 %672, %669
  %674 = add i64 %672, %670
  br label %675
675:
  %676 = phi i64 [ %667, %665 ], [ %674, %671 ]
  %677 = phi i64 [ %666, %665 ], [ %673, %671 ]
  %678 = inttoptr i64 %677 to ptr
  %679 = load i32, ptr %678, align 4
  %680 = inttoptr i64 %676 to ptr
  %681 = load i32, ptr %680, align 4
  %682 = zext i32 %681 to i64
  %683 = icmp eq i32 %681, %679
  br i1 %683, label %715, label %501
684:
  %685 = getelementptr inbounds nuw i64, ptr @2, i64 %528
  %686 = load i64, ptr %685, align 8
  br label %687
687:
  %688 = phi i64 [ 0, %546 ], [ %686, %684 ]
  %689 = icmp eq i64 %547, %688
  %690 = xor i1 %530, true
  %691 = and i1 %689, %690
  %692 = and i1 %516, %691
  br i1 %692, label %550, label %715
693:
  %694 = phi i64 [ 0, %668 ], [ %710, %709 ]
  %695 = shl nsw i64 %694, 2
  %696 = add nsw i64 %695, %669
  %697 = add nsw i64 %695, %670
  %698 = inttoptr i64 %696 to ptr
  %699 = load <8 x i32>, ptr %698, align 4
  %700 = inttoptr i64 %697 to ptr
  %701 = load <8 x i32>, ptr %700, align 4
  %702 = icmp ne <8 x i32> %699, %701
  %703 = bitcast <8 x i1> %702 to i8
  %704 = icmp eq i8 %703, 0
  br i1 %704, label %709, label %705
705:
  %706 = tail call i8 @llvm.cttz.i8(i8 %703, i1 true)
  %707 = zext nneg i8 %706 to i64
  %708 = or disjoint i64 %694, %707
  br label %712
709:
  %710 = add nuw nsw i64 %694, 8
  %711 = icmp samesign ult i64 %710, %658
  br i1 %711, label %693, label %712
712:
  %713 = phi i64 [ %708, %705 ], [ %710, %709 ]
  %714 = icmp slt i64 %713, %658
  br i1 %714, label %671, label %715
715:
  %716 = phi i64 [ %540, %687 ], [ %652, %675 ], [ %652, %712 ], [ %652, %649 ], [ %502, %549 ], [ %502, %501 ]
  %717 = icmp eq i64 %716, 0
  br label %718
718:
  %719 = phi i1 [ %717, %715 ], [ true, %498 ]
  store i64 %499, ptr %66, align 8
  br label %726
720:
  %721 = add i32 %490, 1
  %722 = select i1 %727, i32 %721, i32 512
  store i32 %722, ptr %152, align 4
  %723 = select i1 %727, i32 %468, i32 0
  store i32 %723, ptr %489, align 4
  br i1 %727, label %724, label %749
724:
  %725 = icmp eq i64 %462, %105
  br i1 %725, label %180, label %460
726:
  %727 = phi i1 [ %719, %718 ], [ true, %492 ]
  %728 = icmp eq i64 %736, 1023
  br i1 %728, label %720, label %729
729:
  %730 = phi i1 [ %727, %726 ], [ false, %731 ]
  br label %733
731:
  %732 = icmp eq i64 %736, 1023
  br i1 %732, label %747, label %729
733:
  %734 = phi i1 [ %491, %488 ], [ %730, %729 ]
  %735 = phi i64 [ 0, %488 ], [ %736, %729 ]
  %736 = add nuw nsw i64 %735, 1
  br i1 %734, label %492, label %731
737:
  %738 = phi i64 [ %741, %486 ], [ %478, %484 ]
  %739 = icmp eq i64 %738, 0
  %740 = add nsw i64 %738, -1
  %741 = select i1 %739, i64 1022, i64 %740
  %742 = shl i64 %741, 2
  %743 = add i64 %742, %150
  %744 = inttoptr i64 %743 to ptr
  %745 = load i32, ptr %744, align 4
  %746 = icmp eq i32 %745, %468
  br i1 %746, label %724, label %486
747:
  %748 = phi ptr [ %489, %731 ], [ %204, %444 ]
  store i32 512, ptr %152, align 4
  store i32 0, ptr %748, align 4
  br label %749
749:
  %750 = load i64, ptr %50, align 8
  %751 = add i64 %69, %750
  call fastcc void @count_smaller_1(ptr %7, i64 %1, i64 %751, i64 %105, i64 %774)
  br label %753
752:
  br i1 %70, label %763, label %754
753:
  br i1 %70, label %763, label %754
754:
  %755 = load i64, ptr %47, align 8
  %756 = inttoptr i64 %755 to ptr
  store i32 %773, ptr %756, align 4
  %757 = add nsw i64 %755, 4
  store i64 %757, ptr %47, align 8
  br label %763
758:
  %759 = phi ptr [ %60, %58 ], [ %66, %763 ]
  store i64 0, ptr %8, align 8
  call fastcc void @intern_5(ptr %8, i64 %1, i64 %48, i64 0)
  %760 = load i64, ptr %8, align 8
  %761 = load i64, ptr %759, align 8
  %762 = icmp eq i64 %761, 0
  br i1 %762, label %819, label %34
763:
  %764 = icmp eq i64 %767, %62
  br i1 %764, label %758, label %765
765:
  %766 = phi i64 [ 0, %61 ], [ %767, %763 ]
  %767 = add nuw nsw i64 %766, 1
  %768 = shl i64 %766, 2
  %769 = load i64, ptr %50, align 8
  %770 = add i64 %63, %768
  %771 = add i64 %770, %769
  %772 = inttoptr i64 %771 to ptr
  %773 = load i32, ptr %772, align 4
  %774 = zext i32 %773 to i64
  %775 = add nsw i64 %769, %64
  %776 = add nsw i64 %775, 8
  %777 = inttoptr i64 %775 to ptr
  %778 = load i32, ptr %777, align 4
  %779 = lshr i32 %778, 1
  %780 = zext nneg i32 %779 to i64
  %781 = icmp ult i32 %778, 258
  br i1 %781, label %782, label %801
782:
  %783 = insertelement <8 x i32> poison, i32 %773, i64 0
  %784 = shufflevector <8 x i32> %783, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %785
785:
  %786 = phi i64 [ %799, %798 ], [ 0, %782 ]
  %787 = shl nsw i64 %786, 2
  %788 = add nsw i64 %787, %776
  %789 = inttoptr i64 %788 to ptr
  %790 = load <8 x i32>, ptr %789, align 4
  %791 = icmp eq <8 x i32> %790, %784
  %792 = bitcast <8 x i1> %791 to i8
  %793 = icmp eq i8 %792, 0
  br i1 %793, label %798, label %794
794:
  %795 = tail call i8 @llvm.cttz.i8(i8 %792, i1 true)
  %796 = zext nneg i8 %795 to i64
  %797 = or disjoint i64 %786, %796
  br label %811
798:
  %799 = add nuw nsw i64 %786, 8
  %800 = icmp samesign ult i64 %799, %780
  br i1 %800, label %785, label %811
801:
  %802 = load i64, ptr %66, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @count_smaller_1(ptr %6, i64 %1, i64 %776, i64 %780, i64 %774)
  %803 = load i64, ptr %6, align 8
  store i64 %802, ptr %66, align 8
  %804 = icmp slt i64 %803, %780
  br i1 %804, label %805, label %814
805:
  %806 = shl i64 %803, 2
  %807 = add i64 %806, %776
  %808 = inttoptr i64 %807 to ptr
  %809 = load i32, ptr %808, align 4
  %810 = icmp eq i32 %773, %809
  br i1 %810, label %815, label %814
811:
  %812 = phi i64 [ %797, %794 ], [ %799, %798 ]
  %813 = icmp slt i64 %812, %780
  br i1 %813, label %815, label %814
814:
  br label %71
815:
  %816 = phi i64 [ %803, %805 ], [ %812, %811 ]
  %817 = icmp sgt i64 %816, -1
  br i1 %817, label %818, label %71
818:
  br i1 %70, label %754, label %763
819:
  store i64 %10, ptr %25, align 8
  %820 = shl i64 %760, 32
  %821 = or disjoint i64 %820, %4
  store i64 %821, ptr %23, align 8
  br label %34
}
define i64 @intersection(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @select_elements_10(ptr %4, i64 %0, i64 %1, i64 %2, i64 34)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @difference(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @select_elements_10(ptr %4, i64 %0, i64 %1, i64 %2, i64 38)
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
  br label %773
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
  %25 = shl nsw i64 %2, 1
  %26 = add i64 %0, 40
  %27 = inttoptr i64 %26 to ptr
  br label %28
28:
  %29 = phi i64 [ 0, %14 ], [ %722, %770 ]
  %30 = icmp eq i64 %29, %23
  br i1 %30, label %773, label %721
31:
  %32 = load i64, ptr %16, align 8
  %33 = add nsw i64 %32, %25
  %34 = add i64 %33, 4
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = and i32 %728, 1
  %39 = icmp ne i32 %38, 0
  %40 = and i64 %729, 255
  %41 = icmp eq i64 %40, 10
  %42 = or i1 %39, %41
  %43 = and i32 %728, 2
  %44 = icmp eq i32 %43, 0
  %45 = and i64 %729, 4
  %46 = select i1 %44, i64 %45, i64 %40
  %47 = select i1 %42, i64 1, i64 %46
  %48 = icmp eq i64 %47, %37
  %49 = icmp eq i32 %36, 14
  %50 = or i1 %49, %48
  %51 = icmp eq i64 %47, 14
  %52 = or i1 %51, %50
  br i1 %52, label %56, label %53
53:
  %54 = load i64, ptr %27, align 8
  %55 = or i64 %54, 1
  store i64 %55, ptr %27, align 8
  br label %773
56:
  %57 = and i64 %729, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %773
59:
  %60 = inttoptr i64 %33 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = icmp ult i32 %61, 2
  br i1 %62, label %773, label %63
63:
  %64 = lshr i32 %61, 1
  %65 = zext nneg i32 %64 to i64
  %66 = icmp ugt i32 %61, 257
  br i1 %66, label %717, label %67
67:
  %68 = and i32 %728, 4
  %69 = icmp eq i32 %68, 0
  %70 = shl nuw nsw i64 %729, 1
  br i1 %69, label %78, label %71
71:
  %72 = or disjoint i64 %70, 4
  %73 = add i64 %72, %32
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  %77 = xor i64 %76, -7046029254386353131
  br label %78
78:
  %79 = phi i64 [ %77, %71 ], [ -7046029254386353131, %67 ]
  %80 = add nsw i64 %32, %70
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = icmp ult i32 %82, 2
  br i1 %83, label %100, label %84
84:
  %85 = add nsw i64 %80, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = zext i32 %87 to i64
  %89 = and i32 %87, 1
  %90 = icmp ne i32 %89, 0
  %91 = and i64 %88, 255
  %92 = icmp eq i64 %91, 10
  %93 = or i1 %90, %92
  %94 = and i32 %87, 2
  %95 = icmp eq i32 %94, 0
  %96 = and i64 %88, 4
  %97 = select i1 %95, i64 %96, i64 %91
  %98 = xor i64 %97, -2960836687051489901
  %99 = select i1 %93, i64 -2960836687051489902, i64 %98
  br label %100
100:
  %101 = phi i64 [ %99, %84 ], [ -2960836687051489901, %78 ]
  %102 = zext i64 %79 to i128
  %103 = zext i64 %101 to i128
  %104 = mul nuw i128 %103, %102
  %105 = lshr i128 %104, 64
  %106 = xor i128 %105, %104
  %107 = trunc i128 %106 to i64
  %108 = and i64 %107, 15
  %109 = add nsw i64 %0, 36348416
  %110 = shl nuw nsw i64 %108, 12
  %111 = add nsw i64 %109, %110
  %112 = add i64 %111, 4092
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = icmp eq i32 %114, 512
  br i1 %115, label %717, label %116
116:
  %117 = load i64, ptr %27, align 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %119, label %717
119:
  %120 = shl nuw nsw i64 %108, 32
  %121 = or i64 %120, %2
  %122 = xor i64 %121, -7046029254386353131
  %123 = zext i64 %122 to i128
  %124 = mul nuw i128 %123, 15485907386658061765
  %125 = lshr i128 %124, 64
  %126 = xor i128 %125, %124
  %127 = trunc i128 %126 to i64
  %128 = add nsw i64 %0, 35914240
  %129 = and i64 %127, 32752
  %130 = add nsw i64 %128, %129
  %131 = add i64 %130, 8
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = inttoptr i64 %130 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = and i64 %133, 4294967295
  %137 = icmp ne i64 %135, %121
  %138 = icmp ne i64 %136, 86
  %139 = or i1 %137, %138
  %140 = icmp ult i64 %133, 4294967296
  %141 = or i1 %140, %139
  br i1 %141, label %142, label %148
142:
  %143 = add i64 %25, 8
  br label %426
144:
  %145 = load i64, ptr %27, align 8
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %147, label %148
147:
  store i64 %121, ptr %134, align 8
  store i64 1108101562454, ptr %132, align 8
  br label %148
148:
  %149 = xor i64 %729, -7046029254386353131
  %150 = zext i64 %149 to i128
  %151 = mul nuw i128 %150, 15485907386658061715
  %152 = lshr i128 %151, 64
  %153 = xor i128 %152, %151
  %154 = trunc i128 %153 to i64
  %155 = and i64 %154, 4294967295
  %156 = mul nuw nsw i64 %155, 1023
  %157 = lshr i64 %156, 32
  %158 = shl nuw nsw i64 %157, 2
  %159 = add i64 %111, %158
  %160 = inttoptr i64 %159 to ptr
  %161 = load i32, ptr %160, align 4
  %162 = icmp eq i32 %161, %728
  br i1 %162, label %773, label %163
163:
  %164 = icmp eq i32 %161, 0
  br i1 %164, label %167, label %416
165:
  %166 = icmp eq i32 %424, 0
  br i1 %166, label %167, label %416
167:
  %168 = phi ptr [ %160, %163 ], [ %423, %165 ]
  %169 = load i32, ptr %113, align 4
  %170 = icmp ult i32 %169, 511
  br label %412
171:
  %172 = shl i64 %414, 2
  %173 = add i64 %172, %111
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = icmp eq i32 %175, 0
  br i1 %176, label %404, label %177
177:
  %178 = load i64, ptr %27, align 8
  store i64 0, ptr %27, align 8
  %179 = icmp eq i32 %728, %175
  br i1 %179, label %401, label %180
180:
  %181 = phi i64 [ %331, %354 ], [ 0, %177 ]
  %182 = phi i32 [ %361, %354 ], [ %175, %177 ]
  %183 = phi i64 [ %359, %354 ], [ %729, %177 ]
  %184 = zext i32 %182 to i64
  %185 = and i64 %184, 1
  %186 = and i64 %185, %183
  %187 = icmp eq i64 %186, 0
  br i1 %187, label %188, label %394
188:
  %189 = icmp ne i64 %185, 0
  %190 = and i64 %184, 255
  %191 = icmp eq i64 %190, 10
  %192 = or i1 %189, %191
  %193 = and i64 %184, 2
  %194 = icmp eq i64 %193, 0
  %195 = and i64 %184, 4
  %196 = select i1 %194, i64 %195, i64 %190
  %197 = select i1 %192, i64 1, i64 %196
  %198 = and i64 %183, 1
  %199 = icmp ne i64 %198, 0
  %200 = and i64 %183, 255
  %201 = icmp eq i64 %200, 10
  %202 = or i1 %199, %201
  %203 = and i64 %183, 2
  %204 = icmp eq i64 %203, 0
  %205 = and i64 %183, 4
  %206 = select i1 %204, i64 %205, i64 %200
  %207 = select i1 %202, i64 1, i64 %206
  %208 = icmp ne i64 %197, %207
  %209 = icmp eq i64 %197, 1
  %210 = or i1 %208, %209
  br i1 %210, label %211, label %228
211:
  %212 = icmp eq i64 %197, %207
  %213 = icmp eq i64 %197, 14
  %214 = or i1 %212, %213
  %215 = icmp eq i64 %207, 14
  %216 = or i1 %215, %214
  br i1 %216, label %218, label %217
217:
  store i64 1, ptr %27, align 8
  br label %218
218:
  %219 = phi i64 [ %181, %211 ], [ 1, %217 ]
  br i1 %209, label %225, label %220
220:
  %221 = icmp samesign ult i64 %197, 7
  br i1 %221, label %222, label %225
222:
  %223 = getelementptr inbounds nuw i64, ptr @1, i64 %197
  %224 = load i64, ptr %223, align 8
  br label %225
225:
  %226 = phi i64 [ %224, %222 ], [ 2, %218 ], [ 0, %220 ]
  %227 = icmp samesign ult i64 %207, 7
  br i1 %227, label %363, label %366
228:
  br i1 %194, label %229, label %394
229:
  %230 = phi i64 [ %219, %366 ], [ %181, %228 ]
  %231 = icmp eq i64 %197, 4
  %232 = load i64, ptr %16, align 8
  %233 = shl nuw nsw i64 %184, 1
  br i1 %231, label %236, label %234
234:
  %235 = shl nuw nsw i64 %183, 1
  br label %328
236:
  %237 = add i64 %232, 4
  %238 = add i64 %237, %233
  %239 = inttoptr i64 %238 to ptr
  %240 = load i32, ptr %239, align 4
  %241 = shl nuw nsw i64 %183, 1
  %242 = add i64 %237, %241
  %243 = inttoptr i64 %242 to ptr
  %244 = load i32, ptr %243, align 4
  %245 = icmp eq i32 %240, %244
  br i1 %245, label %328, label %246
246:
  %247 = add nsw i64 %232, %233
  %248 = add i64 %247, 4
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = zext i32 %250 to i64
  %252 = shl nuw nsw i64 %251, 1
  %253 = add nsw i64 %252, %232
  %254 = add i64 %253, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = add nsw i64 %232, %241
  %258 = add i64 %257, 4
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = zext i32 %260 to i64
  %262 = shl nuw nsw i64 %261, 1
  %263 = add nsw i64 %262, %232
  %264 = add i64 %263, 4
  %265 = inttoptr i64 %264 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = icmp eq i32 %266, 6
  %268 = icmp eq i32 %256, 6
  %269 = and i1 %268, %267
  br i1 %269, label %328, label %270
270:
  %271 = inttoptr i64 %263 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = icmp ult i32 %272, 2
  br i1 %273, label %298, label %274
274:
  %275 = and i64 %184, 5
  %276 = icmp eq i64 %275, 4
  br i1 %276, label %277, label %291
277:
  %278 = inttoptr i64 %247 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = and i32 %279, 1
  %281 = icmp eq i32 %280, 0
  br i1 %281, label %291, label %282
282:
  %283 = xor i32 %279, %272
  %284 = icmp ult i32 %283, 2
  br i1 %284, label %285, label %298
285:
  %286 = add nsw i64 %263, 8
  %287 = inttoptr i64 %286 to ptr
  %288 = load i32, ptr %287, align 4
  %289 = and i32 %288, 1
  %290 = icmp eq i32 %289, 0
  br i1 %290, label %326, label %298
291:
  %292 = add nsw i64 %253, 8
  %293 = inttoptr i64 %292 to ptr
  %294 = load i32, ptr %293, align 4
  %295 = and i32 %294, 255
  %296 = icmp ne i32 %295, 6
  %297 = or i1 %267, %296
  br i1 %297, label %298, label %326
298:
  %299 = inttoptr i64 %253 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = icmp ult i32 %300, 2
  br i1 %301, label %328, label %302
302:
  %303 = and i64 %183, 7
  %304 = icmp eq i64 %303, 4
  br i1 %304, label %305, label %319
305:
  %306 = inttoptr i64 %257 to ptr
  %307 = load i32, ptr %306, align 4
  %308 = and i32 %307, 1
  %309 = icmp eq i32 %308, 0
  br i1 %309, label %319, label %310
310:
  %311 = xor i32 %307, %300
  %312 = icmp ult i32 %311, 2
  br i1 %312, label %313, label %328
313:
  %314 = add nsw i64 %253, 8
  %315 = inttoptr i64 %314 to ptr
  %316 = load i32, ptr %315, align 4
  %317 = and i32 %316, 1
  %318 = icmp eq i32 %317, 0
  br i1 %318, label %326, label %328
319:
  %320 = add nsw i64 %263, 8
  %321 = inttoptr i64 %320 to ptr
  %322 = load i32, ptr %321, align 4
  %323 = and i32 %322, 255
  %324 = icmp eq i32 %323, 6
  br i1 %324, label %325, label %328
325:
  br i1 %268, label %328, label %326
326:
  store i64 1, ptr %27, align 8
  %327 = load i64, ptr %16, align 8
  br label %328
328:
  %329 = phi i64 [ %235, %234 ], [ %241, %319 ], [ %241, %298 ], [ %241, %310 ], [ %241, %246 ], [ %241, %325 ], [ %241, %326 ], [ %241, %236 ], [ %241, %313 ]
  %330 = phi i64 [ %232, %234 ], [ %232, %319 ], [ %232, %298 ], [ %232, %310 ], [ %232, %246 ], [ %232, %325 ], [ %327, %326 ], [ %232, %236 ], [ %232, %313 ]
  %331 = phi i64 [ %230, %234 ], [ %230, %319 ], [ %230, %298 ], [ %230, %310 ], [ %230, %246 ], [ %230, %325 ], [ 1, %326 ], [ %230, %236 ], [ %230, %313 ]
  %332 = phi i1 [ false, %234 ], [ true, %319 ], [ true, %298 ], [ true, %310 ], [ true, %246 ], [ true, %325 ], [ true, %326 ], [ false, %236 ], [ true, %313 ]
  %333 = add nsw i64 %330, %233
  %334 = inttoptr i64 %333 to ptr
  %335 = load i32, ptr %334, align 4
  %336 = lshr i32 %335, 1
  %337 = zext nneg i32 %336 to i64
  %338 = add nsw i64 %330, %329
  %339 = inttoptr i64 %338 to ptr
  %340 = load i32, ptr %339, align 4
  %341 = lshr i32 %340, 1
  %342 = icmp eq i32 %336, %341
  br i1 %342, label %343, label %394
343:
  br i1 %332, label %344, label %347
344:
  %345 = add i64 %333, 4
  %346 = add i64 %338, 4
  br label %354
347:
  %348 = add nsw i64 %333, 8
  %349 = add nsw i64 %338, 8
  br label %372
350:
  %351 = shl i64 %392, 2
  %352 = add i64 %351, %348
  %353 = add i64 %351, %349
  br label %354
354:
  %355 = phi i64 [ %345, %344 ], [ %352, %350 ]
  %356 = phi i64 [ %346, %344 ], [ %353, %350 ]
  %357 = inttoptr i64 %356 to ptr
  %358 = load i32, ptr %357, align 4
  %359 = zext i32 %358 to i64
  %360 = inttoptr i64 %355 to ptr
  %361 = load i32, ptr %360, align 4
  %362 = icmp eq i32 %358, %361
  br i1 %362, label %394, label %180
363:
  %364 = getelementptr inbounds nuw i64, ptr @2, i64 %207
  %365 = load i64, ptr %364, align 8
  br label %366
366:
  %367 = phi i64 [ 0, %225 ], [ %365, %363 ]
  %368 = icmp eq i64 %226, %367
  %369 = xor i1 %209, true
  %370 = and i1 %368, %369
  %371 = and i1 %194, %370
  br i1 %371, label %229, label %394
372:
  %373 = phi i64 [ 0, %347 ], [ %389, %388 ]
  %374 = shl nsw i64 %373, 2
  %375 = add nsw i64 %374, %348
  %376 = add nsw i64 %374, %349
  %377 = inttoptr i64 %375 to ptr
  %378 = load <8 x i32>, ptr %377, align 4
  %379 = inttoptr i64 %376 to ptr
  %380 = load <8 x i32>, ptr %379, align 4
  %381 = icmp ne <8 x i32> %378, %380
  %382 = bitcast <8 x i1> %381 to i8
  %383 = icmp eq i8 %382, 0
  br i1 %383, label %388, label %384
384:
  %385 = tail call i8 @llvm.cttz.i8(i8 %382, i1 true)
  %386 = zext nneg i8 %385 to i64
  %387 = or disjoint i64 %373, %386
  br label %391
388:
  %389 = add nuw nsw i64 %373, 8
  %390 = icmp samesign ult i64 %389, %337
  br i1 %390, label %372, label %391
391:
  %392 = phi i64 [ %387, %384 ], [ %389, %388 ]
  %393 = icmp slt i64 %392, %337
  br i1 %393, label %350, label %394
394:
  %395 = phi i64 [ %219, %366 ], [ %331, %354 ], [ %331, %391 ], [ %331, %328 ], [ %181, %228 ], [ %181, %180 ]
  %396 = icmp eq i64 %395, 0
  br label %401
397:
  %398 = add i32 %169, 1
  %399 = select i1 %402, i32 %398, i32 512
  store i32 %399, ptr %113, align 4
  %400 = select i1 %402, i32 %728, i32 0
  store i32 %400, ptr %168, align 4
  br i1 %402, label %773, label %717
401:
  %402 = phi i1 [ %396, %394 ], [ true, %177 ]
  store i64 %178, ptr %27, align 8
  %403 = icmp eq i64 %415, 1023
  br i1 %403, label %397, label %406
404:
  %405 = icmp eq i64 %415, 1023
  br i1 %405, label %408, label %406
406:
  %407 = phi i1 [ %402, %401 ], [ false, %410 ], [ true, %404 ]
  br label %412
408:
  %409 = add i32 %169, 1
  store i32 %409, ptr %113, align 4
  store i32 %728, ptr %168, align 4
  br label %773
410:
  %411 = icmp eq i64 %415, 1023
  br i1 %411, label %715, label %406
412:
  %413 = phi i1 [ %170, %167 ], [ %407, %406 ]
  %414 = phi i64 [ 0, %167 ], [ %415, %406 ]
  %415 = add nuw nsw i64 %414, 1
  br i1 %413, label %171, label %410
416:
  %417 = phi i64 [ %420, %165 ], [ %157, %163 ]
  %418 = icmp eq i64 %417, 0
  %419 = add nsw i64 %417, -1
  %420 = select i1 %418, i64 1022, i64 %419
  %421 = shl i64 %420, 2
  %422 = add i64 %421, %111
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = icmp eq i32 %424, %728
  br i1 %425, label %773, label %165
426:
  %427 = phi i64 [ 0, %142 ], [ %428, %688 ]
  %428 = add nuw nsw i64 %427, 1
  %429 = shl i64 %427, 2
  %430 = load i64, ptr %16, align 8
  %431 = add i64 %143, %429
  %432 = add i64 %431, %430
  %433 = inttoptr i64 %432 to ptr
  %434 = load i32, ptr %433, align 4
  %435 = zext i32 %434 to i64
  %436 = xor i64 %435, -7046029254386353131
  %437 = zext i64 %436 to i128
  %438 = mul nuw i128 %437, 15485907386658061715
  %439 = lshr i128 %438, 64
  %440 = xor i128 %439, %438
  %441 = trunc i128 %440 to i64
  %442 = and i64 %441, 4294967295
  %443 = mul nuw nsw i64 %442, 1023
  %444 = lshr i64 %443, 32
  %445 = shl nuw nsw i64 %444, 2
  %446 = add i64 %445, %111
  %447 = inttoptr i64 %446 to ptr
  %448 = load i32, ptr %447, align 4
  %449 = icmp eq i32 %448, %434
  br i1 %449, label %688, label %450
450:
  %451 = icmp eq i32 %448, 0
  br i1 %451, label %454, label %705
452:
  %453 = icmp eq i32 %713, 0
  br i1 %453, label %454, label %705
454:
  %455 = phi ptr [ %447, %450 ], [ %712, %452 ]
  %456 = load i32, ptr %113, align 4
  %457 = icmp ult i32 %456, 511
  br label %701
458:
  %459 = shl i64 %703, 2
  %460 = add i64 %459, %111
  %461 = inttoptr i64 %460 to ptr
  %462 = load i32, ptr %461, align 4
  %463 = icmp eq i32 %462, 0
  br i1 %463, label %693, label %464
464:
  %465 = load i64, ptr %27, align 8
  store i64 0, ptr %27, align 8
  %466 = icmp eq i32 %434, %462
  br i1 %466, label %690, label %467
467:
  %468 = phi i64 [ %618, %641 ], [ 0, %464 ]
  %469 = phi i32 [ %645, %641 ], [ %462, %464 ]
  %470 = phi i64 [ %648, %641 ], [ %435, %464 ]
  %471 = zext i32 %469 to i64
  %472 = and i64 %470, 1
  %473 = and i64 %472, %471
  %474 = icmp eq i64 %473, 0
  br i1 %474, label %475, label %681
475:
  %476 = and i64 %471, 1
  %477 = icmp ne i64 %476, 0
  %478 = and i64 %471, 255
  %479 = icmp eq i64 %478, 10
  %480 = or i1 %477, %479
  %481 = and i64 %471, 2
  %482 = icmp eq i64 %481, 0
  %483 = and i64 %471, 4
  %484 = select i1 %482, i64 %483, i64 %478
  %485 = select i1 %480, i64 1, i64 %484
  %486 = icmp ne i64 %472, 0
  %487 = and i64 %470, 255
  %488 = icmp eq i64 %487, 10
  %489 = or i1 %486, %488
  %490 = and i64 %470, 2
  %491 = icmp eq i64 %490, 0
  %492 = and i64 %470, 4
  %493 = select i1 %491, i64 %492, i64 %487
  %494 = select i1 %489, i64 1, i64 %493
  %495 = icmp ne i64 %485, %494
  %496 = icmp eq i64 %485, 1
  %497 = or i1 %495, %496
  br i1 %497, label %498, label %515
498:
  %499 = icmp eq i64 %485, %494
  %500 = icmp eq i64 %485, 14
  %501 = or i1 %499, %500
  %502 = icmp eq i64 %494, 14
  %503 = or i1 %502, %501
  br i1 %503, label %505, label %504
504:
  store i64 1, ptr %27, align 8
  br label %505
505:
  %506 = phi i64 [ %468, %498 ], [ 1, %504 ]
  br i1 %496, label %512, label %507
507:
  %508 = icmp samesign ult i64 %485, 7
  br i1 %508, label %509, label %512
509:
  %510 = getelementptr inbounds nuw i64, ptr @1, i64 %485
  %511 = load i64, ptr %510, align 8
  br label %512
512:
  %513 = phi i64 [ %511, %509 ], [ 2, %505 ], [ 0, %507 ]
  %514 = icmp samesign ult i64 %494, 7
  br i1 %514, label %650, label %653
515:
  br i1 %482, label %516, label %681
516:
  %517 = phi i64 [ %506, %653 ], [ %468, %515 ]
  %518 = icmp eq i64 %485, 4
  %519 = load i64, ptr %16, align 8
  %520 = shl nuw nsw i64 %471, 1
  br i1 %518, label %523, label %521
521:
  %522 = shl nuw nsw i64 %470, 1
  br label %615
523:
  %524 = add i64 %519, 4
  %525 = add i64 %524, %520
  %526 = inttoptr i64 %525 to ptr
  %527 = load i32, ptr %526, align 4
  %528 = shl nuw nsw i64 %470, 1
  %529 = add i64 %524, %528
  %530 = inttoptr i64 %529 to ptr
  %531 = load i32, ptr %530, align 4
  %532 = icmp eq i32 %527, %531
  br i1 %532, label %615, label %533
533:
  %534 = add nsw i64 %519, %520
  %535 = add i64 %534, 4
  %536 = inttoptr i64 %535 to ptr
  %537 = load i32, ptr %536, align 4
  %538 = zext i32 %537 to i64
  %539 = shl nuw nsw i64 %538, 1
  %540 = add nsw i64 %539, %519
  %541 = add i64 %540, 4
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = add nsw i64 %519, %528
  %545 = add i64 %544, 4
  %546 = inttoptr i64 %545 to ptr
  %547 = load i32, ptr %546, align 4
  %548 = zext i32 %547 to i64
  %549 = shl nuw nsw i64 %548, 1
  %550 = add nsw i64 %549, %519
  %551 = add i64 %550, 4
  %552 = inttoptr i64 %551 to ptr
  %553 = load i32, ptr %552, align 4
  %554 = icmp eq i32 %553, 6
  %555 = icmp eq i32 %543, 6
  %556 = and i1 %555, %554
  br i1 %556, label %615, label %557
557:
  %558 = inttoptr i64 %550 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = icmp ult i32 %559, 2
  br i1 %560, label %585, label %561
561:
  %562 = and i64 %471, 5
  %563 = icmp eq i64 %562, 4
  br i1 %563, label %564, label %578
564:
  %565 = inttoptr i64 %534 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = and i32 %566, 1
  %568 = icmp eq i32 %567, 0
  br i1 %568, label %578, label %569
569:
  %570 = xor i32 %566, %559
  %571 = icmp ult i32 %570, 2
  br i1 %571, label %572, label %585
572:
  %573 = add nsw i64 %550, 8
  %574 = inttoptr i64 %573 to ptr
  %575 = load i32, ptr %574, align 4
  %576 = and i32 %575, 1
  %577 = icmp eq i32 %576, 0
  br i1 %577, label %613, label %585
578:
  %579 = add nsw i64 %540, 8
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = and i32 %581, 255
  %583 = icmp ne i32 %582, 6
  %584 = or i1 %554, %583
  br i1 %584, label %585, label %613
585:
  %586 = inttoptr i64 %540 to ptr
  %587 = load i32, ptr %586, align 4
  %588 = icmp ult i32 %587, 2
  br i1 %588, label %615, label %589
589:
  %590 = and i64 %470, 7
  %591 = icmp eq i64 %590, 4
  br i1 %591, label %592, label %606
592:
  %593 = inttoptr i64 %544 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = and i32 %594, 1
  %596 = icmp eq i32 %595, 0
  br i1 %596, label %606, label %597
597:
  %598 = xor i32 %594, %587
  %599 = icmp ult i32 %598, 2
  br i1 %599, label %600, label %615
600:
  %601 = add nsw i64 %540, 8
  %602 = inttoptr i64 %601 to ptr
  %603 = load i32, ptr %602, align 4
  %604 = and i32 %603, 1
  %605 = icmp eq i32 %604, 0
  br i1 %605, label %613, label %615
606:
  %607 = add nsw i64 %550, 8
  %608 = inttoptr i64 %607 to ptr
  %609 = load i32, ptr %608, align 4
  %610 = and i32 %609, 255
  %611 = icmp eq i32 %610, 6
  br i1 %611, label %612, label %615
612:
  br i1 %555, label %615, label %613
613:
  store i64 1, ptr %27, align 8
  %614 = load i64, ptr %16, align 8
  br label %615
615:
  %616 = phi i64 [ %522, %521 ], [ %528, %606 ], [ %528, %585 ], [ %528, %597 ], [ %528, %533 ], [ %528, %612 ], [ %528, %613 ], [ %528, %523 ], [ %528, %600 ]
  %617 = phi i64 [ %519, %521 ], [ %519, %606 ], [ %519, %585 ], [ %519, %597 ], [ %519, %533 ], [ %519, %612 ], [ %614, %613 ], [ %519, %523 ], [ %519, %600 ]
  %618 = phi i64 [ %517, %521 ], [ %517, %606 ], [ %517, %585 ], [ %517, %597 ], [ %517, %533 ], [ %517, %612 ], [ 1, %613 ], [ %517, %523 ], [ %517, %600 ]
  %619 = phi i1 [ false, %521 ], [ true, %606 ], [ true, %585 ], [ true, %597 ], [ true, %533 ], [ true, %612 ], [ true, %613 ], [ false, %523 ], [ true, %600 ]
  %620 = add nsw i64 %617, %520
  %621 = inttoptr i64 %620 to ptr
  %622 = load i32, ptr %621, align 4
  %623 = lshr i32 %622, 1
  %624 = zext nneg i32 %623 to i64
  %625 = add nsw i64 %617, %616
  %626 = inttoptr i64 %625 to ptr
  %627 = load i32, ptr %626, align 4
  %628 = lshr i32 %627, 1
  %629 = icmp eq i32 %623, %628
  br i1 %629, label %630, label %681
630:
  br i1 %619, label %631, label %634
631:
  %632 = add i64 %620, 4
  %633 = add i64 %625, 4
  br label %641
634:
  %635 = add nsw i64 %620, 8
  %636 = add nsw i64 %625, 8
  br label %659
637:
  %638 = shl i64 %679, 2
  %639 = add i64 %638, %635
  %640 = add i64 %638, %636
  br label %641
641:
  %642 = phi i64 [ %633, %631 ], [ %640, %637 ]
  %643 = phi i64 [ %632, %631 ], [ %639, %637 ]
  %644 = inttoptr i64 %643 to ptr
  %645 = load i32, ptr %644, align 4
  %646 = inttoptr i64 %642 to ptr
  %647 = load i32, ptr %646, align 4
  %648 = zext i32 %647 to i64
  %649 = icmp eq i32 %647, %645
  br i1 %649, label %681, label %467
650:
  %651 = getelementptr inbounds nuw i64, ptr @2, i64 %494
  %652 = load i64, ptr %651, align 8
  br label %653
653:
  %654 = phi i64 [ 0, %512 ], [ %652, %650 ]
  %655 = icmp eq i64 %513, %654
  %656 = xor i1 %496, true
  %657 = and i1 %655, %656
  %658 = and i1 %482, %657
  br i1 %658, label %516, label %681
659:
  %660 = phi i64 [ 0, %634 ], [ %676, %675 ]
  %661 = shl nsw i64 %660, 2
  %662 = add nsw i64 %661, %635
  %663 = add nsw i64 %661, %636
  %664 = inttoptr i64 %662 to ptr
  %665 = load <8 x i32>, ptr %664, align 4
  %666 = inttoptr i64 %663 to ptr
  %667 = load <8 x i32>, ptr %666, align 4
  %668 = icmp ne <8 x i32> %665, %667
  %669 = bitcast <8 x i1> %668 to i8
  %670 = icmp eq i8 %669, 0
  br i1 %670, label %675, label %671
671:
  %672 = tail call i8 @llvm.cttz.i8(i8 %669, i1 true)
  %673 = zext nneg i8 %672 to i64
  %674 = or disjoint i64 %660, %673
  br label %678
675:
  %676 = add nuw nsw i64 %660, 8
  %677 = icmp samesign ult i64 %676, %624
  br i1 %677, label %659, label %678
678:
  %679 = phi i64 [ %674, %671 ], [ %676, %675 ]
  %680 = icmp slt i64 %679, %624
  br i1 %680, label %637, label %681
681:
  %682 = phi i64 [ %506, %653 ], [ %618, %641 ], [ %618, %678 ], [ %618, %615 ], [ %468, %515 ], [ %468, %467 ]
  %683 = icmp eq i64 %682, 0
  br label %690
684:
  %685 = add i32 %456, 1
  %686 = select i1 %691, i32 %685, i32 512
  store i32 %686, ptr %113, align 4
  %687 = select i1 %691, i32 %434, i32 0
  store i32 %687, ptr %455, align 4
  br i1 %691, label %688, label %717
688:
  %689 = icmp eq i64 %428, %65
  br i1 %689, label %144, label %426
690:
  %691 = phi i1 [ %683, %681 ], [ true, %464 ]
  store i64 %465, ptr %27, align 8
  %692 = icmp eq i64 %704, 1023
  br i1 %692, label %684, label %695
693:
  %694 = icmp eq i64 %704, 1023
  br i1 %694, label %697, label %695
695:
  %696 = phi i1 [ %691, %690 ], [ false, %699 ], [ true, %693 ]
  br label %701
697:
  %698 = add i32 %456, 1
  store i32 %698, ptr %113, align 4
  store i32 %434, ptr %455, align 4
  br label %688
699:
  %700 = icmp eq i64 %704, 1023
  br i1 %700, label %715, label %695
701:
  %702 = phi i1 [ %457, %454 ], [ %696, %695 ]
  %703 = phi i64 [ 0, %454 ], [ %704, %695 ]
  %704 = add nuw nsw i64 %703, 1
  br i1 %702, label %458, label %699
705:
  %706 = phi i64 [ %709, %452 ], [ %444, %450 ]
  %707 = icmp eq i64 %706, 0
  %708 = add nsw i64 %706, -1
  %709 = select i1 %707, i64 1022, i64 %708
  %710 = shl i64 %709, 2
  %711 = add i64 %710, %111
  %712 = inttoptr i64 %711 to ptr
  %713 = load i32, ptr %712, align 4
  %714 = icmp eq i32 %713, %434
  br i1 %714, label %688, label %452
715:
  %716 = phi ptr [ %168, %410 ], [ %455, %699 ]
  store i32 512, ptr %113, align 4
  store i32 0, ptr %716, align 4
  br label %717
717:
  %718 = load i64, ptr %16, align 8
  %719 = add i64 %25, 8
  %720 = add i64 %719, %718
  call fastcc void @count_smaller_1(ptr %5, i64 %0, i64 %720, i64 %65, i64 %729)
  br label %773
721:
  %722 = add nuw nsw i64 %29, 1
  %723 = shl i64 %29, 2
  %724 = load i64, ptr %16, align 8
  %725 = add i64 %24, %723
  %726 = add i64 %725, %724
  %727 = inttoptr i64 %726 to ptr
  %728 = load i32, ptr %727, align 4
  %729 = zext i32 %728 to i64
  %730 = add nsw i64 %724, %25
  %731 = add nsw i64 %730, 8
  %732 = inttoptr i64 %730 to ptr
  %733 = load i32, ptr %732, align 4
  %734 = lshr i32 %733, 1
  %735 = zext nneg i32 %734 to i64
  %736 = icmp ult i32 %733, 258
  br i1 %736, label %737, label %756
737:
  %738 = insertelement <8 x i32> poison, i32 %728, i64 0
  %739 = shufflevector <8 x i32> %738, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %740
740:
  %741 = phi i64 [ %754, %753 ], [ 0, %737 ]
  %742 = shl nsw i64 %741, 2
  %743 = add nsw i64 %742, %731
  %744 = inttoptr i64 %743 to ptr
  %745 = load <8 x i32>, ptr %744, align 4
  %746 = icmp eq <8 x i32> %745, %739
  %747 = bitcast <8 x i1> %746 to i8
  %748 = icmp eq i8 %747, 0
  br i1 %748, label %753, label %749
749:
  %750 = tail call i8 @llvm.cttz.i8(i8 %747, i1 true)
  %751 = zext nneg i8 %750 to i64
  %752 = or disjoint i64 %741, %751
  br label %766
753:
  %754 = add nuw nsw i64 %741, 8
  %755 = icmp samesign ult i64 %754, %735
  br i1 %755, label %740, label %766
756:
  %757 = load i64, ptr %27, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @count_smaller_1(ptr %4, i64 %0, i64 %731, i64 %735, i64 %729)
  %758 = load i64, ptr %4, align 8
  store i64 %757, ptr %27, align 8
  %759 = icmp slt i64 %758, %735
  br i1 %759, label %760, label %769
760:
  %761 = shl i64 %758, 2
  %762 = add i64 %761, %731
  %763 = inttoptr i64 %762 to ptr
  %764 = load i32, ptr %763, align 4
  %765 = icmp eq i32 %728, %764
  br i1 %765, label %770, label %769
766:
  %767 = phi i64 [ %752, %749 ], [ %754, %753 ]
  %768 = icmp slt i64 %767, %735
  br i1 %768, label %770, label %769
769:
  br label %31
770:
  %771 = phi i64 [ %758, %760 ], [ %767, %766 ]
  %772 = icmp slt i64 %771, 0
  br i1 %772, label %31, label %28
773:
  %774 = phi i64 [ 0, %416 ], [ 0, %9 ], [ 0, %408 ], [ 0, %148 ], [ 0, %53 ], [ 0, %59 ], [ 0, %56 ], [ 0, %717 ], [ 0, %397 ], [ 1, %28 ]
  ret i64 %774
}
define i64 @select(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = and i64 %1, 7
  switch i64 %7, label %12 [
    i64 0, label %8
    i64 1, label %10
  ]
8:
  %9 = icmp eq i64 %1, 0
  br i1 %9, label %12, label %13
10:
  %11 = icmp eq i64 %4, 0
  br i1 %11, label %12, label %407
12:
  br label %407
13:
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = shl nsw i64 %1, 1
  %17 = load i64, ptr %15, align 8
  %18 = add nsw i64 %17, %16
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = icmp ult i32 %20, 2
  br i1 %21, label %407, label %22
22:
  %23 = shl i64 %3, 32
  %24 = or i64 %23, %1
  %25 = add nsw i64 %0, 35652096
  %26 = xor i64 %24, -7046029254386353131
  %27 = zext i64 %26 to i128
  %28 = xor i64 %2, -2960836687051489901
  %29 = zext i64 %28 to i128
  %30 = mul nuw i128 %27, %29
  %31 = lshr i128 %30, 64
  %32 = xor i128 %31, %30
  %33 = trunc i128 %32 to i64
  %34 = and i64 %33, 262128
  %35 = add nsw i64 %25, %34
  %36 = add i64 %35, 8
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = inttoptr i64 %35 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = and i64 %38, 4294967295
  %42 = icmp ne i64 %40, %24
  %43 = icmp ne i64 %41, %2
  %44 = or i1 %42, %43
  %45 = lshr i64 %38, 32
  %46 = icmp eq i64 %45, 0
  %47 = or i1 %46, %44
  br i1 %47, label %48, label %407
48:
  %49 = add i64 %0, 48
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = and i64 %3, 1
  %53 = icmp ne i64 %52, 0
  %54 = and i64 %3, 255
  %55 = icmp eq i64 %54, 10
  %56 = or i1 %53, %55
  %57 = and i64 %3, 2
  %58 = icmp eq i64 %57, 0
  %59 = and i64 %3, 4
  %60 = select i1 %58, i64 %59, i64 %54
  %61 = select i1 %56, i64 1, i64 %60
  %62 = add nsw i64 %18, 8
  %63 = lshr i32 %20, 1
  %64 = zext nneg i32 %63 to i64
  %65 = trunc i64 %2 to i32
  %66 = insertelement <8 x i32> poison, i32 %65, i64 0
  %67 = shufflevector <8 x i32> %66, <8 x i32> poison, <8 x i32> zeroinitializer
  %68 = icmp eq i64 %3, 0
  %69 = icmp eq i64 %61, 14
  %70 = and i64 %3, 3
  %71 = icmp eq i64 %70, 0
  %72 = add i64 %0, 40
  %73 = inttoptr i64 %72 to ptr
  br label %383
74:
  %75 = add i64 %395, 4
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  %79 = icmp eq i64 %386, %78
  br i1 %79, label %108, label %80
80:
  %81 = load i64, ptr %15, align 8
  %82 = shl nuw nsw i64 %78, 1
  %83 = add nsw i64 %81, %82
  %84 = add nsw i64 %83, 8
  %85 = inttoptr i64 %83 to ptr
  %86 = load i32, ptr %85, align 4
  %87 = lshr i32 %86, 1
  %88 = zext nneg i32 %87 to i64
  br label %89
89:
  %90 = phi i64 [ 0, %80 ], [ %103, %102 ]
  %91 = shl nsw i64 %90, 2
  %92 = add nsw i64 %84, %91
  %93 = inttoptr i64 %92 to ptr
  %94 = load <8 x i32>, ptr %93, align 4
  %95 = icmp eq <8 x i32> %94, %67
  %96 = bitcast <8 x i1> %95 to i8
  %97 = icmp eq i8 %96, 0
  br i1 %97, label %102, label %98
98:
  %99 = tail call i8 @llvm.cttz.i8(i8 %96, i1 true)
  %100 = zext nneg i8 %99 to i64
  %101 = or disjoint i64 %90, %100
  br label %105
102:
  %103 = add nuw nsw i64 %90, 8
  %104 = icmp samesign ult i64 %103, %88
  br i1 %104, label %89, label %105
105:
  %106 = phi i64 [ %101, %98 ], [ %103, %102 ]
  %107 = icmp slt i64 %106, %88
  br i1 %107, label %108, label %358
108:
  %109 = phi i64 [ %386, %74 ], [ %78, %105 ]
  %110 = phi i64 [ %385, %74 ], [ %106, %105 ]
  %111 = icmp sgt i64 %110, -1
  br i1 %111, label %112, label %358
112:
  %113 = add nsw i64 %395, 8
  %114 = shl i64 %110, 2
  %115 = add i64 %113, %114
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = zext i32 %117 to i64
  %119 = icmp eq i32 %117, 0
  %120 = select i1 %119, i1 true, i1 %68
  br i1 %120, label %358, label %121
121:
  %122 = and i64 %118, 1
  %123 = icmp ne i64 %122, 0
  %124 = and i64 %118, 255
  %125 = icmp eq i64 %124, 10
  %126 = or i1 %123, %125
  %127 = and i64 %118, 2
  %128 = icmp eq i64 %127, 0
  %129 = and i64 %118, 4
  %130 = select i1 %128, i64 %129, i64 %124
  %131 = select i1 %126, i64 1, i64 %130
  %132 = icmp eq i64 %131, %61
  %133 = icmp eq i64 %131, 14
  %134 = or i1 %132, %133
  %135 = or i1 %69, %134
  br i1 %135, label %136, label %358
136:
  br i1 %71, label %137, label %367
137:
  %138 = load i64, ptr %73, align 8
  store i64 0, ptr %73, align 8
  %139 = icmp eq i64 %3, %118
  br i1 %139, label %140, label %141
140:
  store i64 %138, ptr %73, align 8
  br label %367
141:
  %142 = phi i64 [ %291, %314 ], [ 0, %137 ]
  %143 = phi i64 [ %319, %314 ], [ %3, %137 ]
  %144 = phi i64 [ %322, %314 ], [ %118, %137 ]
  %145 = and i64 %144, 1
  %146 = and i64 %145, %143
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %148, label %355
148:
  %149 = icmp ne i64 %145, 0
  %150 = and i64 %144, 255
  %151 = icmp eq i64 %150, 10
  %152 = or i1 %149, %151
  %153 = and i64 %144, 2
  %154 = icmp eq i64 %153, 0
  %155 = and i64 %144, 4
  %156 = select i1 %154, i64 %155, i64 %150
  %157 = select i1 %152, i64 1, i64 %156
  %158 = and i64 %143, 1
  %159 = icmp ne i64 %158, 0
  %160 = and i64 %143, 255
  %161 = icmp eq i64 %160, 10
  %162 = or i1 %159, %161
  %163 = and i64 %143, 2
  %164 = icmp eq i64 %163, 0
  %165 = and i64 %143, 4
  %166 = select i1 %164, i64 %165, i64 %160
  %167 = select i1 %162, i64 1, i64 %166
  %168 = icmp ne i64 %157, %167
  %169 = icmp eq i64 %157, 1
  %170 = or i1 %169, %168
  br i1 %170, label %171, label %188
171:
  %172 = icmp eq i64 %157, %167
  %173 = icmp eq i64 %157, 14
  %174 = or i1 %173, %172
  %175 = icmp eq i64 %167, 14
  %176 = or i1 %175, %174
  br i1 %176, label %178, label %177
177:
  store i64 1, ptr %73, align 8
  br label %178
178:
  %179 = phi i64 [ %142, %171 ], [ 1, %177 ]
  br i1 %169, label %185, label %180
180:
  %181 = icmp samesign ult i64 %157, 7
  br i1 %181, label %182, label %185
182:
  %183 = getelementptr inbounds nuw i64, ptr @1, i64 %157
  %184 = load i64, ptr %183, align 8
  br label %185
185:
  %186 = phi i64 [ %184, %182 ], [ 2, %178 ], [ 0, %180 ]
  %187 = icmp samesign ult i64 %167, 7
  br i1 %187, label %324, label %327
188:
  br i1 %154, label %189, label %355
189:
  %190 = phi i64 [ %179, %327 ], [ %142, %188 ]
  %191 = icmp eq i64 %157, 4
  %192 = load i64, ptr %15, align 8
  %193 = shl nuw nsw i64 %144, 1
  br i1 %191, label %196, label %194
194:
  %195 = shl nsw i64 %143, 1
  br label %288
196:
  %197 = add i64 %192, 4
  %198 = add i64 %197, %193
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = shl nsw i64 %143, 1
  %202 = add i64 %197, %201
  %203 = inttoptr i64 %202 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp eq i32 %200, %204
  br i1 %205, label %288, label %206
206:
  %207 = add nsw i64 %192, %193
  %208 = add i64 %207, 4
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = shl nuw nsw i64 %211, 1
  %213 = add nsw i64 %212, %192
  %214 = add i64 %213, 4
  %215 = inttoptr i64 %214 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = add nsw i64 %192, %201
  %218 = add i64 %217, 4
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = zext i32 %220 to i64
  %222 = shl nuw nsw i64 %221, 1
  %223 = add nsw i64 %222, %192
  %224 = add i64 %223, 4
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = icmp eq i32 %226, 6
  %228 = icmp eq i32 %216, 6
  %229 = and i1 %228, %227
  br i1 %229, label %288, label %230
230:
  %231 = inttoptr i64 %223 to ptr
  %232 = load i32, ptr %231, align 4
  %233 = icmp ult i32 %232, 2
  br i1 %233, label %258, label %234
234:
  %235 = and i64 %144, 5
  %236 = icmp eq i64 %235, 4
  br i1 %236, label %237, label %251
237:
  %238 = inttoptr i64 %207 to ptr
  %239 = load i32, ptr %238, align 4
  %240 = and i32 %239, 1
  %241 = icmp eq i32 %240, 0
  br i1 %241, label %251, label %242
242:
  %243 = xor i32 %239, %232
  %244 = icmp ult i32 %243, 2
  br i1 %244, label %245, label %258
245:
  %246 = add nsw i64 %223, 8
  %247 = inttoptr i64 %246 to ptr
  %248 = load i32, ptr %247, align 4
  %249 = and i32 %248, 1
  %250 = icmp eq i32 %249, 0
  br i1 %250, label %286, label %258
251:
  %252 = add nsw i64 %213, 8
  %253 = inttoptr i64 %252 to ptr
  %254 = load i32, ptr %253, align 4
  %255 = and i32 %254, 255
  %256 = icmp ne i32 %255, 6
  %257 = or i1 %227, %256
  br i1 %257, label %258, label %286
258:
  %259 = inttoptr i64 %213 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = icmp ult i32 %260, 2
  br i1 %261, label %288, label %262
262:
  %263 = and i64 %143, 7
  %264 = icmp eq i64 %263, 4
  br i1 %264, label %265, label %279
265:
  %266 = inttoptr i64 %217 to ptr
  %267 = load i32, ptr %266, align 4
  %268 = and i32 %267, 1
  %269 = icmp eq i32 %268, 0
  br i1 %269, label %279, label %270
270:
  %271 = xor i32 %267, %260
  %272 = icmp ult i32 %271, 2
  br i1 %272, label %273, label %288
273:
  %274 = add nsw i64 %213, 8
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = and i32 %276, 1
  %278 = icmp eq i32 %277, 0
  br i1 %278, label %286, label %288
279:
  %280 = add nsw i64 %223, 8
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = and i32 %282, 255
  %284 = icmp eq i32 %283, 6
  br i1 %284, label %285, label %288
285:
  br i1 %228, label %288, label %286
286:
  store i64 1, ptr %73, align 8
  %287 = load i64, ptr %15, align 8
  br label %288
288:
  %289 = phi i64 [ %195, %194 ], [ %201, %279 ], [ %201, %258 ], [ %201, %270 ], [ %201, %206 ], [ %201, %285 ], [ %201, %286 ], [ %201, %196 ], [ %201, %273 ]
  %290 = phi i64 [ %192, %194 ], [ %192, %279 ], [ %192, %258 ], [ %192, %270 ], [ %192, %206 ], [ %192, %285 ], [ %287, %286 ], [ %192, %196 ], [ %192, %273 ]
  %291 = phi i64 [ %190, %194 ], [ %190, %279 ], [ %190, %258 ], [ %190, %270 ], [ %190, %206 ], [ %190, %285 ], [ 1, %286 ], [ %190, %196 ], [ %190, %273 ]
  %292 = phi i1 [ false, %194 ], [ true, %279 ], [ true, %258 ], [ true, %270 ], [ true, %206 ], [ true, %285 ], [ true, %286 ], [ false, %196 ], [ true, %273 ]
  %293 = add nsw i64 %290, %193
  %294 = inttoptr i64 %293 to ptr
  %295 = load i32, ptr %294, align 4
  %296 = lshr i32 %295, 1
  %297 = zext nneg i32 %296 to i64
  %298 = add nsw i64 %290, %289
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = lshr i32 %300, 1
  %302 = icmp eq i32 %296, %301
  br i1 %302, label %303, label %355
303:
  br i1 %292, label %304, label %307
304:
  %305 = add i64 %293, 4
  %306 = add i64 %298, 4
  br label %314
307:
  %308 = add nsw i64 %293, 8
  %309 = add nsw i64 %298, 8
  br label %333
310:
  %311 = shl i64 %353, 2
  %312 = add i64 %311, %308
  %313 = add i64 %311, %309
  br label %314
314:
  %315 = phi i64 [ %305, %304 ], [ %312, %310 ]
  %316 = phi i64 [ %306, %304 ], [ %313, %310 ]
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = zext i32 %318 to i64
  %320 = inttoptr i64 %315 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = zext i32 %321 to i64
  %323 = icmp eq i32 %321, %318
  br i1 %323, label %355, label %141
324:
  %325 = getelementptr inbounds nuw i64, ptr @2, i64 %167
  %326 = load i64, ptr %325, align 8
  br label %327
327:
  %328 = phi i64 [ 0, %185 ], [ %326, %324 ]
  %329 = icmp eq i64 %186, %328
  %330 = xor i1 %169, true
  %331 = and i1 %329, %330
  %332 = and i1 %154, %331
  br i1 %332, label %189, label %355
333:
  %334 = phi i64 [ 0, %307 ], [ %350, %349 ]
  %335 = shl nsw i64 %334, 2
  %336 = add nsw i64 %335, %308
  %337 = add nsw i64 %335, %309
  %338 = inttoptr i64 %336 to ptr
  %339 = load <8 x i32>, ptr %338, align 4
  %340 = inttoptr i64 %337 to ptr
  %341 = load <8 x i32>, ptr %340, align 4
  %342 = icmp ne <8 x i32> %339, %341
  %343 = bitcast <8 x i1> %342 to i8
  %344 = icmp eq i8 %343, 0
  br i1 %344, label %349, label %345
345:
  %346 = tail call i8 @llvm.cttz.i8(i8 %343, i1 true)
  %347 = zext nneg i8 %346 to i64
  %348 = or disjoint i64 %334, %347
  br label %352
349:
  %350 = add nuw nsw i64 %334, 8
  %351 = icmp samesign ult i64 %350, %297
  br i1 %351, label %333, label %352
352:
  %353 = phi i64 [ %348, %345 ], [ %350, %349 ]
  %354 = icmp slt i64 %353, %297
  br i1 %354, label %310, label %355
355:
  %356 = phi i64 [ %179, %327 ], [ %291, %314 ], [ %291, %352 ], [ %291, %288 ], [ %142, %188 ], [ %142, %141 ]
  %357 = icmp eq i64 %356, 0
  store i64 %138, ptr %73, align 8
  br i1 %357, label %367, label %360
358:
  %359 = load i64, ptr %73, align 8
  br label %360
360:
  %361 = phi i64 [ %359, %358 ], [ %138, %355 ]
  %362 = or disjoint i64 %1, 1
  %363 = icmp eq i64 %361, 0
  br i1 %363, label %364, label %407
364:
  store i64 %24, ptr %39, align 8
  %365 = shl i64 %362, 32
  %366 = or i64 %365, %2
  store i64 %366, ptr %37, align 8
  br label %407
367:
  %368 = shl i64 %384, 2
  %369 = add i64 %368, %51
  %370 = inttoptr i64 %369 to ptr
  store i32 %392, ptr %370, align 4
  %371 = icmp eq i64 %3, %118
  %372 = zext i1 %371 to i64
  %373 = add nuw nsw i64 %384, %372
  %374 = icmp eq i64 %388, %64
  br i1 %374, label %375, label %383
375:
  %376 = icmp eq i64 %373, %64
  br i1 %376, label %377, label %398
377:
  %378 = load i64, ptr %73, align 8
  %379 = icmp eq i64 %378, 0
  br i1 %379, label %380, label %407
380:
  store i64 %24, ptr %39, align 8
  %381 = shl i64 %1, 32
  %382 = or i64 %2, %381
  store i64 %382, ptr %37, align 8
  br label %407
383:
  %384 = phi i64 [ 0, %48 ], [ %373, %367 ]
  %385 = phi i64 [ -1, %48 ], [ %110, %367 ]
  %386 = phi i64 [ 0, %48 ], [ %109, %367 ]
  %387 = phi i64 [ 0, %48 ], [ %388, %367 ]
  %388 = add nuw nsw i64 %387, 1
  %389 = shl i64 %387, 2
  %390 = add i64 %62, %389
  %391 = inttoptr i64 %390 to ptr
  %392 = load i32, ptr %391, align 4
  %393 = zext i32 %392 to i64
  %394 = shl nuw nsw i64 %393, 1
  %395 = add nsw i64 %394, %17
  %396 = and i64 %393, 7
  %397 = icmp eq i64 %396, 4
  br i1 %397, label %74, label %358
398:
  %399 = shl nsw i64 %373, 2
  %400 = add nsw i64 %399, %51
  store i64 %400, ptr %50, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @intern_5(ptr %6, i64 %0, i64 %51, i64 0)
  %401 = load i64, ptr %6, align 8
  %402 = load i64, ptr %73, align 8
  %403 = icmp eq i64 %402, 0
  br i1 %403, label %404, label %407
404:
  store i64 %24, ptr %39, align 8
  %405 = shl i64 %401, 32
  %406 = or i64 %405, %2
  store i64 %406, ptr %37, align 8
  br label %407
407:
  %408 = phi i64 [ %1, %380 ], [ %362, %364 ], [ %45, %22 ], [ %1, %13 ], [ %1, %10 ], [ 0, %12 ], [ %362, %360 ], [ %1, %377 ], [ %401, %398 ], [ %401, %404 ]
  ret i64 %408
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
  call fastcc void @intern_set_2(ptr %3, i64 %0, i64 %14, i64 0)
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
define internal fastcc void @push_subsets_11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br i1 %19, label %20, label %36
20:
  %21 = add i64 %1, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = icmp eq i32 %13, 0
  %24 = add i64 %9, 8
  %25 = load i64, ptr %22, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %20 ], [ %34, %63 ]
  %28 = phi i64 [ %17, %20 ], [ %64, %63 ]
  br i1 %23, label %29, label %45
29:
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %1, i64 %27, i64 0)
  %30 = load i64, ptr %5, align 8
  %31 = load i64, ptr %22, align 8
  %32 = trunc i64 %30 to i32
  %33 = inttoptr i64 %31 to ptr
  store i32 %32, ptr %33, align 4
  %34 = add nsw i64 %31, 4
  store i64 %34, ptr %22, align 8
  %35 = icmp eq i64 %28, 0
  br i1 %35, label %36, label %37
36:
  store ptr null, ptr %0, align 8
  ret void
37:
  %38 = sub nsw i64 0, %28
  %39 = and i64 %28, %38
  %40 = add nuw nsw i64 %39, %28
  %41 = icmp eq i64 %39, 0
  br i1 %41, label %63, label %66
42:
  %43 = phi i64 [ %46, %45 ], [ %62, %54 ]
  %44 = icmp eq i64 %48, %14
  br i1 %44, label %29, label %45
45:
  %46 = phi i64 [ %43, %42 ], [ %27, %26 ]
  %47 = phi i64 [ %48, %42 ], [ 0, %26 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = xor i64 %47, -1
  %50 = add nsw i64 %49, %14
  %51 = shl nuw i64 1, %50
  %52 = and i64 %51, %28
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %54, label %42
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
  br label %42
63:
  %64 = phi i64 [ %71, %66 ], [ %40, %37 ]
  %65 = icmp slt i64 %64, %18
  br i1 %65, label %26, label %36
66:
  %67 = xor i64 %40, %28
  %68 = lshr i64 %67, 2
  %69 = tail call i64 @llvm.cttz.i64(i64 %28, i1 true)
  %70 = lshr i64 %68, %69
  %71 = or i64 %70, %40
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
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %52, i64 0)
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %0, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %65, label %68
61:
  %62 = phi i64 [ 0, %48 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  call fastcc void @push_subsets_11(ptr %3, i64 %0, i64 %1, i64 %62)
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
  %6 = shl i64 %1, 32
  %7 = or i64 %2, %6
  %8 = icmp eq i64 %1, 0
  br i1 %8, label %46, label %9
9:
  %10 = add nsw i64 %0, 35652096
  %11 = xor i64 %7, -7046029254386353131
  %12 = zext i64 %11 to i128
  %13 = mul nuw i128 %12, 15485907386658061737
  %14 = lshr i128 %13, 64
  %15 = xor i128 %14, %13
  %16 = trunc i128 %15 to i64
  %17 = and i64 %16, 262128
  %18 = add nsw i64 %10, %17
  %19 = add i64 %18, 8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = inttoptr i64 %18 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = and i64 %21, 4294967295
  %25 = icmp ne i64 %23, %7
  %26 = icmp ne i64 %24, 58
  %27 = or i1 %25, %26
  %28 = lshr i64 %21, 32
  %29 = icmp eq i64 %28, 0
  %30 = or i1 %29, %27
  br i1 %30, label %31, label %94
31:
  %32 = and i64 %1, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %2, 7
  %35 = icmp eq i64 %34, 0
  %36 = select i1 %33, i1 %35, i1 false
  br i1 %36, label %37, label %46
37:
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = shl nsw i64 %2, 1
  %41 = load i64, ptr %39, align 8
  %42 = add nsw i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = icmp ugt i32 %44, 123
  br i1 %45, label %46, label %51
46:
  %47 = add i64 %0, 40
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %48, align 8
  br label %94
51:
  %52 = lshr i32 %44, 1
  %53 = zext nneg i32 %52 to i64
  %54 = add i64 %0, 48
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = ashr i64 %6, 33
  %58 = icmp slt i64 %57, 0
  %59 = icmp sgt i64 %57, %53
  %60 = select i1 %58, i1 true, i1 %59
  br i1 %60, label %71, label %77
61:
  %62 = phi i64 [ 0, %77 ], [ %82, %80 ]
  %63 = phi i64 [ %79, %77 ], [ %81, %80 ]
  %64 = phi i64 [ 1, %77 ], [ %88, %80 ]
  %65 = icmp sgt i64 %63, 0
  br i1 %65, label %80, label %90
66:
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = or i64 %69, 1
  store i64 %70, ptr %68, align 8
  br label %94
71:
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %0, i64 %56, i64 0)
  %72 = load i64, ptr %5, align 8
  %73 = add i64 %0, 40
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %91, label %94
77:
  %78 = sub nsw i64 %53, %57
  %79 = tail call i64 @llvm.smin.i64(i64 %78, i64 %57)
  br label %61
80:
  %81 = add nsw i64 %63, -1
  %82 = add nuw nsw i64 %62, 1
  %83 = sub nsw i64 %53, %62
  %84 = mul nsw i64 %64, %83
  %85 = sdiv i64 %84, %82
  %86 = srem i64 %84, %82
  %87 = ashr i64 %86, 63
  %88 = add i64 %87, %85
  %89 = icmp sgt i64 %88, 16777216
  br i1 %89, label %66, label %61
90:
  call fastcc void @push_subsets_11(ptr %4, i64 %0, i64 %2, i64 %57)
  br label %71
91:
  store i64 %7, ptr %22, align 8
  %92 = shl i64 %72, 32
  %93 = or disjoint i64 %92, 58
  store i64 %93, ptr %20, align 8
  br label %94
94:
  %95 = phi i64 [ %28, %9 ], [ 0, %66 ], [ 0, %46 ], [ %72, %71 ], [ %72, %91 ]
  ret i64 %95
}
define internal fastcc void @enumerate_functions_12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %55
16:
  %17 = add i64 %1, 40
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = or i64 %19, 1
  store i64 %20, ptr %18, align 8
  br label %21
21:
  %22 = phi i64 [ %56, %16 ], [ %75, %65 ]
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
  br label %53
40:
  %41 = load i64, ptr %8, align 8
  %42 = icmp slt i64 %22, 1
  br i1 %42, label %50, label %43
43:
  %44 = phi i64 [ %35, %34 ], [ %41, %40 ]
  %45 = phi i64 [ 1, %34 ], [ %22, %40 ]
  %46 = tail call i64 @llvm.smax.i64(i64 %11, i64 0)
  %47 = add i64 %1, 32
  %48 = inttoptr i64 %47 to ptr
  %49 = and i64 %10, -4
  br label %77
50:
  %51 = phi i64 [ %41, %40 ], [ %44, %120 ]
  store i64 0, ptr %6, align 8
  call fastcc void @intern_5(ptr %6, i64 %1, i64 %51, i64 0)
  %52 = load i64, ptr %6, align 8
  store i64 %2, ptr %8, align 8
  br label %53
53:
  %54 = phi i64 [ %52, %50 ], [ 0, %36 ]
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ 1, %13 ], [ %75, %65 ]
  %57 = phi i64 [ 0, %13 ], [ %66, %65 ]
  %58 = shl i64 %57, 2
  %59 = add i64 %58, %2
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = zext i32 %61 to i64
  %63 = and i64 %62, 7
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %65, label %16
65:
  %66 = add nuw nsw i64 %57, 1
  %67 = load i64, ptr %15, align 8
  %68 = shl nuw nsw i64 %62, 1
  %69 = add nsw i64 %67, %68
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = lshr i32 %71, 1
  %73 = zext nneg i32 %72 to i64
  %74 = mul nuw nsw i64 %56, %73
  %75 = tail call i64 @llvm.smin.i64(i64 %74, i64 16777217)
  %76 = icmp eq i64 %66, %11
  br i1 %76, label %21, label %55
77:
  %78 = phi i64 [ %44, %43 ], [ %126, %120 ]
  %79 = phi i64 [ 0, %43 ], [ %80, %120 ]
  %80 = add nuw nsw i64 %79, 1
  br i1 %12, label %120, label %81
81:
  %82 = phi i64 [ %85, %117 ], [ %11, %77 ]
  %83 = phi i64 [ %118, %117 ], [ %79, %77 ]
  %84 = phi i64 [ %86, %117 ], [ %46, %77 ]
  %85 = add nsw i64 %82, -1
  %86 = add nsw i64 %84, -1
  %87 = shl i64 %85, 2
  %88 = add i64 %87, %2
  %89 = inttoptr i64 %88 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = zext i32 %90 to i64
  %92 = shl nuw nsw i64 %91, 1
  %93 = load i64, ptr %48, align 8
  %94 = add nsw i64 %92, %93
  %95 = add nsw i64 %94, 8
  %96 = inttoptr i64 %94 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = lshr i32 %97, 1
  %99 = icmp eq i32 %98, 0
  br i1 %99, label %112, label %100
100:
  %101 = trunc i64 %83 to i32
  %102 = urem i32 %101, %98
  %103 = zext nneg i32 %102 to i64
  %104 = shl nuw nsw i64 %103, 2
  %105 = add i64 %104, %95
  %106 = inttoptr i64 %105 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = add i64 %87, %78
  %109 = inttoptr i64 %108 to ptr
  store i32 %107, ptr %109, align 4
  %110 = udiv i32 %101, %98
  %111 = zext i32 %110 to i64
  br label %117
112:
  %113 = inttoptr i64 %95 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = add i64 %87, %78
  %116 = inttoptr i64 %115 to ptr
  store i32 %114, ptr %116, align 4
  br label %117
117:
  %118 = phi i64 [ %111, %100 ], [ 0, %112 ]
  %119 = icmp sgt i64 %84, 1
  br i1 %119, label %81, label %120
120:
  %121 = add nsw i64 %78, %49
  store i64 %121, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %1, i64 %78, i64 %3)
  %122 = load i64, ptr %5, align 8
  %123 = load i64, ptr %8, align 8
  %124 = trunc i64 %122 to i32
  %125 = inttoptr i64 %123 to ptr
  store i32 %124, ptr %125, align 4
  %126 = add nsw i64 %123, 4
  store i64 %126, ptr %8, align 8
  %127 = icmp eq i64 %80, %45
  br i1 %127, label %50, label %77
}
define i64 @product(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @enumerate_functions_12(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @enumerate_functions_12(ptr %4, i64 %0, i64 %40, i64 %1)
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
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %1, i64 %2)
  %13 = load i64, ptr %4, align 8
  br label %14
14:
  %15 = phi i64 [ 0, %9 ], [ %13, %12 ]
  ret i64 %15
}
define internal fastcc void @intern_sequence_13(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2) nounwind {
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
  call fastcc void @make_interval_7(ptr %5, i64 %1, i64 3, i64 %12)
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
  call fastcc void @intern_5(ptr %4, i64 %1, i64 %2, i64 %19)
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
  call fastcc void @make_interval_7(ptr %4, i64 %0, i64 3, i64 %11)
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
  call fastcc void @intern_5(ptr %3, i64 %0, i64 %1, i64 %18)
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
  call fastcc void @make_interval_7(ptr %5, i64 %0, i64 3, i64 5)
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
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %32, i64 %45)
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
  call fastcc void @intern_5(ptr %5, i64 %0, i64 %47, i64 %84)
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
  call fastcc void @intern_5(ptr %5, i64 %0, i64 %32, i64 0)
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
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %32, i64 %36)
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
  br i1 %30, label %31, label %371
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
  br label %371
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
  call fastcc void @unite_9(ptr %6, i64 %0, i64 %51, i64 %57)
  %58 = load i64, ptr %6, align 8
  %59 = add i64 %0, 40
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %63, label %371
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
  br i1 %72, label %350, label %356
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
  %83 = shl nsw i64 %58, 1
  %84 = add nsw i64 %67, %83
  %85 = add nsw i64 %84, 8
  %86 = inttoptr i64 %84 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = lshr i32 %87, 1
  %89 = zext nneg i32 %88 to i64
  %90 = icmp ult i32 %87, 258
  br i1 %90, label %91, label %110
91:
  %92 = insertelement <8 x i32> poison, i32 %82, i64 0
  %93 = shufflevector <8 x i32> %92, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %94
94:
  %95 = phi i64 [ %108, %107 ], [ 0, %91 ]
  %96 = shl nsw i64 %95, 2
  %97 = add nsw i64 %96, %85
  %98 = inttoptr i64 %97 to ptr
  %99 = load <8 x i32>, ptr %98, align 4
  %100 = icmp eq <8 x i32> %99, %93
  %101 = bitcast <8 x i1> %100 to i8
  %102 = icmp eq i8 %101, 0
  br i1 %102, label %107, label %103
103:
  %104 = tail call i8 @llvm.cttz.i8(i8 %101, i1 true)
  %105 = zext nneg i8 %104 to i64
  %106 = or disjoint i64 %95, %105
  br label %124
107:
  %108 = add nuw nsw i64 %95, 8
  %109 = icmp samesign ult i64 %108, %89
  br i1 %109, label %94, label %124
110:
  %111 = zext i32 %82 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @count_smaller_1(ptr %4, i64 %0, i64 %85, i64 %89, i64 %111)
  %112 = load i64, ptr %4, align 8
  store i64 0, ptr %60, align 8
  %113 = icmp slt i64 %112, %89
  br i1 %113, label %114, label %122
114:
  %115 = shl i64 %112, 2
  %116 = add i64 %115, %85
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = icmp eq i32 %82, %118
  br i1 %119, label %120, label %122
120:
  %121 = load i64, ptr %65, align 8
  br label %128
122:
  %123 = load i64, ptr %65, align 8
  br label %140
124:
  %125 = phi i64 [ %106, %103 ], [ %108, %107 ]
  %126 = icmp slt i64 %125, %89
  %127 = select i1 %126, i64 %125, i64 -1
  br label %128
128:
  %129 = phi i64 [ %121, %120 ], [ %66, %124 ]
  %130 = phi i64 [ %112, %120 ], [ %127, %124 ]
  %131 = add nuw i64 %130, 7
  %132 = lshr i64 %131, 3
  %133 = icmp slt i64 %130, 1
  %134 = icmp eq i64 %132, 0
  %135 = select i1 %133, i1 true, i1 %134
  br i1 %135, label %140, label %136
136:
  %137 = load i64, ptr %44, align 8
  %138 = add i64 %52, 8
  %139 = add i64 %138, %137
  br label %167
140:
  %141 = phi i64 [ %123, %122 ], [ %129, %128 ], [ %129, %167 ]
  %142 = phi i64 [ -1, %122 ], [ %130, %128 ], [ %130, %167 ]
  %143 = shl nsw i64 %142, 2
  %144 = add nsw i64 %143, %141
  store i64 %144, ptr %65, align 8
  %145 = load i64, ptr %44, align 8
  %146 = add i64 %46, 8
  %147 = add i64 %146, %145
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = inttoptr i64 %144 to ptr
  store i32 %149, ptr %150, align 4
  %151 = add nsw i64 %144, 4
  store i64 %151, ptr %65, align 8
  %152 = load i64, ptr %44, align 8
  %153 = add nsw i64 %152, %52
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = lshr i32 %155, 1
  %157 = zext nneg i32 %156 to i64
  %158 = sub nsw i64 %157, %142
  %159 = add nuw i64 %158, 7
  %160 = lshr i64 %159, 3
  %161 = icmp slt i64 %158, 1
  %162 = icmp eq i64 %160, 0
  %163 = select i1 %161, i1 true, i1 %162
  br i1 %163, label %341, label %164
164:
  %165 = add i64 %143, 8
  %166 = add i64 %165, %153
  br label %179
167:
  %168 = phi i64 [ %132, %136 ], [ %170, %167 ]
  %169 = phi i64 [ 0, %136 ], [ %171, %167 ]
  %170 = add nsw i64 %168, -1
  %171 = add nuw i64 %169, 8
  %172 = shl nsw i64 %169, 2
  %173 = add nsw i64 %139, %172
  %174 = add nsw i64 %172, %129
  %175 = inttoptr i64 %173 to ptr
  %176 = load <8 x i32>, ptr %175, align 4
  %177 = inttoptr i64 %174 to ptr
  store <8 x i32> %176, ptr %177, align 4
  %178 = icmp samesign ugt i64 %168, 1
  br i1 %178, label %167, label %140
179:
  %180 = phi i64 [ %160, %164 ], [ %182, %179 ]
  %181 = phi i64 [ 0, %164 ], [ %183, %179 ]
  %182 = add nsw i64 %180, -1
  %183 = add nuw i64 %181, 8
  %184 = shl nsw i64 %181, 2
  %185 = add nsw i64 %166, %184
  %186 = add nsw i64 %184, %151
  %187 = inttoptr i64 %185 to ptr
  %188 = load <8 x i32>, ptr %187, align 4
  %189 = inttoptr i64 %186 to ptr
  store <8 x i32> %188, ptr %189, align 4
  %190 = icmp samesign ugt i64 %180, 1
  br i1 %190, label %179, label %341
191:
  %192 = add i64 %357, 4
  %193 = inttoptr i64 %192 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = zext i32 %194 to i64
  %196 = shl nuw nsw i64 %195, 1
  %197 = add i64 %67, 8
  %198 = add i64 %197, %196
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = zext i32 %200 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @find_position_0(ptr %5, i64 %0, i64 %58, i64 %201)
  %202 = load i64, ptr %5, align 8
  %203 = load i64, ptr %65, align 8
  %204 = add nuw i64 %202, 7
  %205 = lshr i64 %204, 3
  %206 = icmp slt i64 %202, 1
  %207 = icmp eq i64 %205, 0
  %208 = select i1 %206, i1 true, i1 %207
  br i1 %208, label %213, label %209
209:
  %210 = load i64, ptr %44, align 8
  %211 = add i64 %46, 8
  %212 = add i64 %211, %210
  br label %238
213:
  %214 = shl nsw i64 %202, 2
  %215 = add nsw i64 %203, %214
  store i64 %215, ptr %65, align 8
  %216 = load i64, ptr %44, align 8
  %217 = add i64 %52, 8
  %218 = add i64 %217, %216
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = inttoptr i64 %215 to ptr
  store i32 %220, ptr %221, align 4
  %222 = add nsw i64 %215, 4
  store i64 %222, ptr %65, align 8
  %223 = load i64, ptr %44, align 8
  %224 = add nsw i64 %223, %46
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = lshr i32 %226, 1
  %228 = zext nneg i32 %227 to i64
  %229 = sub nsw i64 %228, %202
  %230 = add nuw i64 %229, 7
  %231 = lshr i64 %230, 3
  %232 = icmp slt i64 %229, 1
  %233 = icmp eq i64 %231, 0
  %234 = select i1 %232, i1 true, i1 %233
  br i1 %234, label %341, label %235
235:
  %236 = add i64 %214, 8
  %237 = add i64 %236, %224
  br label %250
238:
  %239 = phi i64 [ %205, %209 ], [ %241, %238 ]
  %240 = phi i64 [ 0, %209 ], [ %242, %238 ]
  %241 = add nsw i64 %239, -1
  %242 = add nuw i64 %240, 8
  %243 = shl nsw i64 %240, 2
  %244 = add nsw i64 %212, %243
  %245 = add nsw i64 %243, %203
  %246 = inttoptr i64 %244 to ptr
  %247 = load <8 x i32>, ptr %246, align 4
  %248 = inttoptr i64 %245 to ptr
  store <8 x i32> %247, ptr %248, align 4
  %249 = icmp samesign ugt i64 %239, 1
  br i1 %249, label %238, label %213
250:
  %251 = phi i64 [ %231, %235 ], [ %253, %250 ]
  %252 = phi i64 [ 0, %235 ], [ %254, %250 ]
  %253 = add nsw i64 %251, -1
  %254 = add nuw i64 %252, 8
  %255 = shl nsw i64 %252, 2
  %256 = add nsw i64 %237, %255
  %257 = add nsw i64 %255, %222
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  store <8 x i32> %259, ptr %260, align 4
  %261 = icmp samesign ugt i64 %251, 1
  br i1 %261, label %250, label %341
262:
  %263 = shl nsw i64 %58, 1
  %264 = add nsw i64 %67, %263
  %265 = inttoptr i64 %264 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = lshr i32 %266, 1
  %268 = icmp eq i32 %267, 0
  br i1 %268, label %346, label %269
269:
  %270 = zext nneg i32 %267 to i64
  %271 = add i64 %263, 8
  br label %310
272:
  %273 = add i64 %322, %335
  %274 = inttoptr i64 %273 to ptr
  %275 = load i32, ptr %274, align 4
  %276 = add nsw i64 %313, 1
  br label %277
277:
  %278 = phi i32 [ %275, %272 ], [ 0, %328 ], [ 0, %310 ]
  %279 = phi i64 [ %276, %272 ], [ %313, %328 ], [ %313, %310 ]
  %280 = add nsw i64 %317, %46
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = lshr i32 %282, 1
  %284 = zext nneg i32 %283 to i64
  %285 = icmp slt i64 %312, %284
  br i1 %285, label %286, label %304
286:
  %287 = add i64 %280, 4
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = zext i32 %289 to i64
  %291 = shl nuw nsw i64 %290, 1
  %292 = shl i64 %312, 2
  %293 = add i64 %292, 8
  %294 = add i64 %317, %293
  %295 = add i64 %294, %291
  %296 = inttoptr i64 %295 to ptr
  %297 = load i32, ptr %296, align 4
  %298 = icmp eq i32 %297, %321
  br i1 %298, label %299, label %304
299:
  %300 = add i64 %280, %293
  %301 = inttoptr i64 %300 to ptr
  %302 = load i32, ptr %301, align 4
  %303 = add nsw i64 %312, 1
  br label %304
304:
  %305 = phi i32 [ %302, %299 ], [ %278, %286 ], [ %278, %277 ]
  %306 = phi i64 [ %303, %299 ], [ %312, %286 ], [ %312, %277 ]
  %307 = inttoptr i64 %311 to ptr
  store i32 %305, ptr %307, align 4
  %308 = add nsw i64 %311, 4
  store i64 %308, ptr %65, align 8
  %309 = icmp eq i64 %315, %270
  br i1 %309, label %346, label %310
310:
  %311 = phi i64 [ %66, %269 ], [ %308, %304 ]
  %312 = phi i64 [ 0, %269 ], [ %306, %304 ]
  %313 = phi i64 [ 0, %269 ], [ %279, %304 ]
  %314 = phi i64 [ 0, %269 ], [ %315, %304 ]
  %315 = add nuw nsw i64 %314, 1
  %316 = shl i64 %314, 2
  %317 = load i64, ptr %44, align 8
  %318 = add i64 %271, %316
  %319 = add i64 %318, %317
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = add nsw i64 %317, %52
  %323 = inttoptr i64 %322 to ptr
  %324 = load i32, ptr %323, align 4
  %325 = lshr i32 %324, 1
  %326 = zext nneg i32 %325 to i64
  %327 = icmp slt i64 %313, %326
  br i1 %327, label %328, label %277
328:
  %329 = add i64 %322, 4
  %330 = inttoptr i64 %329 to ptr
  %331 = load i32, ptr %330, align 4
  %332 = zext i32 %331 to i64
  %333 = shl nuw nsw i64 %332, 1
  %334 = shl i64 %313, 2
  %335 = add i64 %334, 8
  %336 = add i64 %335, %317
  %337 = add i64 %336, %333
  %338 = inttoptr i64 %337 to ptr
  %339 = load i32, ptr %338, align 4
  %340 = icmp eq i32 %339, %321
  br i1 %340, label %272, label %277
341:
  %342 = phi i64 [ %158, %140 ], [ %229, %250 ], [ %229, %213 ], [ %158, %179 ]
  %343 = phi i64 [ %151, %140 ], [ %222, %250 ], [ %222, %213 ], [ %151, %179 ]
  %344 = shl nsw i64 %342, 2
  %345 = add nsw i64 %344, %343
  store i64 %345, ptr %65, align 8
  br label %346
346:
  store i64 0, ptr %7, align 8
  call fastcc void @intern_5(ptr %7, i64 %0, i64 %66, i64 %58)
  %347 = load i64, ptr %7, align 8
  %348 = load i64, ptr %60, align 8
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %368, label %371
350:
  %351 = add i64 %67, %53
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = zext i32 %353 to i64
  %355 = icmp eq i64 %58, %354
  br i1 %355, label %356, label %73
356:
  %357 = add nsw i64 %67, %52
  %358 = inttoptr i64 %357 to ptr
  %359 = load i32, ptr %358, align 4
  %360 = and i32 %359, -2
  %361 = icmp eq i32 %360, 2
  br i1 %361, label %362, label %262
362:
  %363 = add i64 %68, 4
  %364 = inttoptr i64 %363 to ptr
  %365 = load i32, ptr %364, align 4
  %366 = zext i32 %365 to i64
  %367 = icmp eq i64 %58, %366
  br i1 %367, label %262, label %191
368:
  store i64 %9, ptr %22, align 8
  %369 = shl i64 %347, 32
  %370 = or disjoint i64 %369, 54
  store i64 %370, ptr %20, align 8
  br label %371
371:
  %372 = phi i64 [ 0, %42 ], [ 0, %37 ], [ %28, %3 ], [ %347, %346 ], [ %347, %368 ]
  ret i64 %372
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
  call fastcc void @intern_set_2(ptr %3, i64 %0, i64 %14, i64 0)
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
  call fastcc void @make_interval_7(ptr %5, i64 %0, i64 3, i64 %66)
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
  call fastcc void @intern_5(ptr %4, i64 %0, i64 %50, i64 %73)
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
  br i1 %27, label %28, label %367
28:
  %29 = and i64 %1, 255
  %30 = icmp eq i64 %29, 6
  %31 = and i64 %2, 255
  %32 = icmp eq i64 %31, 6
  %33 = and i1 %30, %32
  br i1 %33, label %34, label %259
34:
  %35 = add i64 %0, 48
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 40
  %41 = inttoptr i64 %40 to ptr
  br label %240
42:
  %43 = load i64, ptr %41, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %41, align 8
  br label %239
45:
  %46 = load i64, ptr %36, align 8
  %47 = add nuw nsw i64 %257, 7
  %48 = lshr i64 %47, 3
  %49 = icmp eq i64 %48, 0
  br i1 %49, label %50, label %53
50:
  %51 = shl nuw nsw i64 %257, 2
  %52 = add nsw i64 %46, %51
  store i64 %52, ptr %36, align 8
  br label %239
53:
  %54 = phi i64 [ %56, %53 ], [ %48, %45 ]
  %55 = phi i64 [ %57, %53 ], [ 0, %45 ]
  %56 = add nsw i64 %54, -1
  %57 = add nuw nsw i64 %55, 8
  %58 = shl nsw i64 %55, 2
  %59 = add nsw i64 %253, %58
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
  br i1 %77, label %78, label %367
78:
  %79 = load i64, ptr %39, align 8
  %80 = add i64 %79, 208
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl i64 %75, 32
  %84 = xor i64 %83, -7046029254386353131
  %85 = icmp slt i64 %75, 4
  br i1 %85, label %88, label %86
86:
  %87 = add i64 %37, 8
  br label %92
88:
  %89 = phi i64 [ %84, %78 ], [ %110, %92 ]
  %90 = phi i64 [ 0, %78 ], [ %93, %92 ]
  %91 = icmp slt i64 %90, %75
  br i1 %91, label %113, label %129
92:
  %93 = phi i64 [ 4, %86 ], [ %111, %92 ]
  %94 = phi i64 [ 0, %86 ], [ %93, %92 ]
  %95 = phi i64 [ %84, %86 ], [ %110, %92 ]
  %96 = shl i64 %94, 2
  %97 = add i64 %96, %37
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 4
  %100 = xor i64 %99, -6884282663029611473
  %101 = add i64 %87, %96
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 4
  %104 = xor i64 %103, %95
  %105 = zext i64 %100 to i128
  %106 = zext i64 %104 to i128
  %107 = mul nuw i128 %106, %105
  %108 = lshr i128 %107, 64
  %109 = xor i128 %108, %107
  %110 = trunc i128 %109 to i64
  %111 = add nuw nsw i64 %93, 4
  %112 = icmp sgt i64 %111, %75
  br i1 %112, label %88, label %92
113:
  %114 = phi i64 [ %127, %113 ], [ %90, %88 ]
  %115 = phi i64 [ %126, %113 ], [ %89, %88 ]
  %116 = shl i64 %114, 2
  %117 = add i64 %116, %37
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = xor i64 %115, %120
  %122 = zext i64 %121 to i128
  %123 = mul nuw i128 %122, 15485907386658061715
  %124 = lshr i128 %123, 64
  %125 = xor i128 %124, %123
  %126 = trunc i128 %125 to i64
  %127 = add nuw nsw i64 %114, 1
  %128 = icmp eq i64 %127, %75
  br i1 %128, label %129, label %113
129:
  %130 = phi i64 [ %89, %88 ], [ %126, %113 ]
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
  %156 = phi i64 [ %136, %129 ], [ %235, %231 ]
  %157 = phi i64 [ %140, %129 ], [ %234, %231 ]
  %158 = inttoptr i64 %157 to ptr
  %159 = load atomic i64, ptr %158 acquire, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %201
161:
  %162 = cmpxchg ptr %142, i64 0, i64 1 acq_rel acquire, align 8
  %163 = extractvalue { i64, i1 } %162, 1
  br i1 %163, label %164, label %161
164:
  %165 = load i64, ptr %144, align 8
  %166 = load i64, ptr %145, align 8
  %167 = add nsw i64 %165, %148
  %168 = load i64, ptr %150, align 8
  %169 = icmp sgt i64 %167, %168
  br i1 %169, label %190, label %170
170:
  %171 = load i64, ptr %152, align 8
  %172 = icmp slt i64 %166, %171
  br i1 %172, label %173, label %190
173:
  %174 = load i64, ptr %158, align 8
  %175 = icmp eq i64 %174, 0
  br i1 %175, label %176, label %190
176:
  %177 = trunc i64 %166 to i32
  %178 = add i64 %165, 32
  %179 = inttoptr i64 %178 to ptr
  store i32 %177, ptr %179, align 4
  %180 = add i64 %165, 36
  %181 = inttoptr i64 %180 to ptr
  store i32 %153, ptr %181, align 4
  br i1 %154, label %184, label %182
182:
  %183 = add i64 %165, 40
  br label %191
184:
  %185 = xor i64 %166, -1
  %186 = shl i64 %185, 3
  %187 = add i64 %186, %82
  %188 = inttoptr i64 %187 to ptr
  store i64 %165, ptr %188, align 8
  store i64 %167, ptr %144, align 8
  %189 = add nsw i64 %166, 1
  store atomic i64 %189, ptr %145 release, align 8
  store atomic i64 %165, ptr %158 release, align 8
  br label %190
190:
  store atomic i64 0, ptr %142 release, align 8
  br label %201
191:
  %192 = phi i64 [ 0, %182 ], [ %193, %191 ]
  %193 = add nuw nsw i64 %192, 1
  %194 = shl i64 %192, 2
  %195 = add i64 %194, %37
  %196 = inttoptr i64 %195 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = add i64 %183, %194
  %199 = inttoptr i64 %198 to ptr
  store i32 %197, ptr %199, align 4
  %200 = icmp eq i64 %75, %193
  br i1 %200, label %184, label %191
201:
  %202 = load atomic i64, ptr %158 acquire, align 8
  %203 = icmp eq i64 %202, 0
  br i1 %203, label %236, label %204
204:
  %205 = add i64 %202, 36
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = zext i32 %207 to i64
  %209 = icmp eq i64 %75, %208
  %210 = add nsw i64 %202, 40
  br i1 %209, label %211, label %231
211:
  %212 = phi i64 [ %229, %228 ], [ 0, %204 ]
  %213 = shl nsw i64 %212, 2
  %214 = add nsw i64 %210, %213
  %215 = add nsw i64 %213, %37
  %216 = inttoptr i64 %214 to ptr
  %217 = load <8 x i32>, ptr %216, align 4
  %218 = inttoptr i64 %215 to ptr
  %219 = load <8 x i32>, ptr %218, align 4
  %220 = icmp ne <8 x i32> %217, %219
  %221 = bitcast <8 x i1> %220 to i8
  %222 = icmp eq i8 %221, 0
  br i1 %222, label %228, label %223
223:
  %224 = tail call i8 @llvm.cttz.i8(i8 %221, i1 true)
  %225 = zext nneg i8 %224 to i64
  %226 = or disjoint i64 %212, %225
  %227 = icmp slt i64 %226, %75
  br i1 %227, label %231, label %306
228:
  %229 = add nuw nsw i64 %212, 8
  %230 = icmp slt i64 %229, %75
  br i1 %230, label %211, label %306
231:
  %232 = shl nuw nsw i64 %156, 3
  %233 = and i64 %232, 24
  %234 = add nsw i64 %202, %233
  %235 = lshr i64 %156, 2
  br label %155
236:
  %237 = load i64, ptr %41, align 8
  %238 = or i64 %237, 1
  store i64 %238, ptr %41, align 8
  br label %367
239:
  br i1 %241, label %240, label %65
240:
  %241 = phi i1 [ true, %34 ], [ false, %239 ]
  %242 = phi i64 [ %1, %34 ], [ %2, %239 ]
  %243 = ashr i64 %242, 8
  %244 = xor i64 %243, -1
  %245 = shl nsw i64 %244, 3
  %246 = load i64, ptr %39, align 8
  %247 = add i64 %246, 208
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = add i64 %249, %245
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add nsw i64 %252, 40
  %254 = add i64 %252, 36
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  %258 = icmp ugt i32 %256, 16777216
  br i1 %258, label %42, label %45
259:
  %260 = and i64 %1, 7
  %261 = icmp eq i64 %260, 4
  br i1 %261, label %262, label %282
262:
  %263 = add i64 %0, 32
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = shl nsw i64 %1, 1
  %267 = add nsw i64 %265, %266
  %268 = inttoptr i64 %267 to ptr
  %269 = load i32, ptr %268, align 4
  %270 = and i32 %269, 1
  %271 = icmp ne i32 %270, 0
  %272 = and i64 %2, 7
  %273 = icmp eq i64 %272, 4
  %274 = and i1 %273, %271
  br i1 %274, label %275, label %282
275:
  %276 = shl nsw i64 %2, 1
  %277 = add nsw i64 %265, %276
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = and i32 %279, 1
  %281 = icmp eq i32 %280, 0
  br i1 %281, label %282, label %287
282:
  %283 = add i64 %0, 40
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = or i64 %285, 1
  store i64 %286, ptr %284, align 8
  br label %367
287:
  %288 = lshr i32 %269, 1
  %289 = lshr i32 %279, 1
  %290 = add nuw i32 %289, %288
  %291 = icmp ugt i32 %290, 16777216
  br i1 %291, label %292, label %297
292:
  %293 = add i64 %0, 40
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = or i64 %295, 1
  store i64 %296, ptr %294, align 8
  br label %367
297:
  %298 = add i64 %0, 48
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = add nsw i64 %267, 8
  %302 = zext nneg i32 %288 to i64
  %303 = add nuw nsw i64 %302, 7
  %304 = lshr i64 %303, 3
  %305 = icmp eq i64 %304, 0
  br i1 %305, label %318, label %331
306:
  %307 = add i64 %202, 32
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = zext i32 %309 to i64
  %311 = shl nuw nsw i64 %310, 8
  %312 = or disjoint i64 %311, 6
  %313 = load i64, ptr %41, align 8
  %314 = icmp eq i64 %313, 0
  br i1 %314, label %315, label %367
315:
  store i64 %6, ptr %19, align 8
  %316 = shl i64 %312, 32
  %317 = or disjoint i64 %316, 46
  store i64 %317, ptr %17, align 8
  br label %367
318:
  %319 = shl nuw nsw i64 %302, 2
  %320 = add nsw i64 %300, %319
  store i64 %320, ptr %299, align 8
  %321 = load i64, ptr %264, align 8
  %322 = add nsw i64 %321, %276
  %323 = add nsw i64 %322, 8
  %324 = inttoptr i64 %322 to ptr
  %325 = load i32, ptr %324, align 4
  %326 = lshr i32 %325, 1
  %327 = zext nneg i32 %326 to i64
  %328 = add nuw nsw i64 %327, 7
  %329 = lshr i64 %328, 3
  %330 = icmp eq i64 %329, 0
  br i1 %330, label %343, label %352
331:
  %332 = phi i64 [ %334, %331 ], [ %304, %297 ]
  %333 = phi i64 [ %335, %331 ], [ 0, %297 ]
  %334 = add nsw i64 %332, -1
  %335 = add nuw nsw i64 %333, 8
  %336 = shl nsw i64 %333, 2
  %337 = add nsw i64 %301, %336
  %338 = add nsw i64 %336, %300
  %339 = inttoptr i64 %337 to ptr
  %340 = load <8 x i32>, ptr %339, align 4
  %341 = inttoptr i64 %338 to ptr
  store <8 x i32> %340, ptr %341, align 4
  %342 = icmp samesign ugt i64 %332, 1
  br i1 %342, label %331, label %318
343:
  %344 = add nuw nsw i64 %327, %302
  %345 = shl nuw nsw i64 %344, 2
  %346 = add i64 %345, %300
  store i64 %346, ptr %299, align 8
  call fastcc void @intern_sequence_13(ptr %4, i64 %0, i64 %300)
  %347 = load i64, ptr %4, align 8
  %348 = add i64 %0, 40
  %349 = inttoptr i64 %348 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %364, label %367
352:
  %353 = phi i64 [ %356, %352 ], [ 0, %318 ]
  %354 = phi i64 [ %355, %352 ], [ %329, %318 ]
  %355 = add nsw i64 %354, -1
  %356 = add nuw nsw i64 %353, 8
  %357 = shl nsw i64 %353, 2
  %358 = add nsw i64 %323, %357
  %359 = add nsw i64 %357, %320
  %360 = inttoptr i64 %358 to ptr
  %361 = load <8 x i32>, ptr %360, align 4
  %362 = inttoptr i64 %359 to ptr
  store <8 x i32> %361, ptr %362, align 4
  %363 = icmp samesign ugt i64 %354, 1
  br i1 %363, label %352, label %343
364:
  store i64 %6, ptr %19, align 8
  %365 = shl i64 %347, 32
  %366 = or disjoint i64 %365, 46
  store i64 %366, ptr %17, align 8
  br label %367
367:
  %368 = phi i64 [ 0, %72 ], [ 0, %292 ], [ 0, %282 ], [ %25, %3 ], [ %312, %315 ], [ %312, %306 ], [ 0, %236 ], [ %347, %343 ], [ %347, %364 ]
  ret i64 %368
}
define i64 @subsequence(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = and i64 %2, 1
  %8 = and i64 %7, %3
  %9 = icmp ne i64 %8, 0
  %10 = and i64 %1, 255
  %11 = icmp eq i64 %10, 6
  %12 = select i1 %9, i1 %11, i1 false
  br i1 %12, label %13, label %259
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
  br i1 %33, label %57, label %34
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
  br label %372
48:
  %49 = sub nsw i64 %17, %15
  %50 = add nuw nsw i64 %49, 8
  %51 = lshr i64 %50, 3
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %242, label %53
53:
  %54 = shl nuw nsw i64 %15, 2
  %55 = add nuw nsw i64 %54, 36
  %56 = add i64 %55, %29
  br label %247
57:
  %58 = phi i64 [ %245, %242 ], [ %32, %13 ]
  %59 = phi i64 [ %246, %242 ], [ %20, %13 ]
  %60 = add i64 %59, 192
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %64, label %66
64:
  store i64 1, ptr %61, align 8
  %65 = load i64, ptr %31, align 8
  br label %66
66:
  %67 = phi i64 [ %65, %64 ], [ %58, %57 ]
  %68 = sub nsw i64 %67, %32
  %69 = ashr i64 %68, 2
  store i64 %32, ptr %31, align 8
  %70 = add i64 %0, 40
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %372
74:
  %75 = load i64, ptr %19, align 8
  %76 = add i64 %75, 208
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %69, 32
  %80 = xor i64 %79, -7046029254386353131
  %81 = icmp slt i64 %69, 4
  br i1 %81, label %84, label %82
82:
  %83 = add i64 %32, 8
  br label %88
84:
  %85 = phi i64 [ %80, %74 ], [ %106, %88 ]
  %86 = phi i64 [ 0, %74 ], [ %89, %88 ]
  %87 = icmp slt i64 %86, %69
  br i1 %87, label %109, label %125
88:
  %89 = phi i64 [ 4, %82 ], [ %107, %88 ]
  %90 = phi i64 [ 0, %82 ], [ %89, %88 ]
  %91 = phi i64 [ %80, %82 ], [ %106, %88 ]
  %92 = shl i64 %90, 2
  %93 = add i64 %92, %32
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 4
  %96 = xor i64 %95, -6884282663029611473
  %97 = add i64 %83, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 4
  %100 = xor i64 %99, %91
  %101 = zext i64 %96 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %102, %101
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add nuw nsw i64 %89, 4
  %108 = icmp sgt i64 %107, %69
  br i1 %108, label %84, label %88
109:
  %110 = phi i64 [ %123, %109 ], [ %86, %84 ]
  %111 = phi i64 [ %122, %109 ], [ %85, %84 ]
  %112 = shl i64 %110, 2
  %113 = add i64 %112, %32
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = xor i64 %111, %116
  %118 = zext i64 %117 to i128
  %119 = mul nuw i128 %118, 15485907386658061715
  %120 = lshr i128 %119, 64
  %121 = xor i128 %120, %119
  %122 = trunc i128 %121 to i64
  %123 = add nuw nsw i64 %110, 1
  %124 = icmp eq i64 %123, %69
  br i1 %124, label %125, label %109
125:
  %126 = phi i64 [ %85, %84 ], [ %122, %109 ]
  %127 = zext i64 %126 to i128
  %128 = mul nuw i128 %127, 15485907386658061715
  %129 = lshr i128 %128, 64
  %130 = xor i128 %129, %128
  %131 = trunc i128 %130 to i64
  %132 = and i64 %131, 4294967295
  %133 = lshr i64 %131, 13
  %134 = and i64 %133, 524280
  %135 = add i64 %78, 64
  %136 = add i64 %135, %134
  %137 = add i64 %78, 32
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %78, 8
  %140 = inttoptr i64 %139 to ptr
  %141 = inttoptr i64 %78 to ptr
  %142 = and i64 %68, -4
  %143 = add i64 %142, 47
  %144 = and i64 %143, -8
  %145 = add i64 %78, 16
  %146 = inttoptr i64 %145 to ptr
  %147 = add i64 %78, 24
  %148 = inttoptr i64 %147 to ptr
  %149 = trunc i64 %69 to i32
  %150 = icmp slt i64 %69, 1
  br label %151
151:
  %152 = phi i64 [ %132, %125 ], [ %231, %227 ]
  %153 = phi i64 [ %136, %125 ], [ %230, %227 ]
  %154 = inttoptr i64 %153 to ptr
  %155 = load atomic i64, ptr %154 acquire, align 8
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %157, label %197
157:
  %158 = cmpxchg ptr %138, i64 0, i64 1 acq_rel acquire, align 8
  %159 = extractvalue { i64, i1 } %158, 1
  br i1 %159, label %160, label %157
160:
  %161 = load i64, ptr %140, align 8
  %162 = load i64, ptr %141, align 8
  %163 = add nsw i64 %161, %144
  %164 = load i64, ptr %146, align 8
  %165 = icmp sgt i64 %163, %164
  br i1 %165, label %186, label %166
166:
  %167 = load i64, ptr %148, align 8
  %168 = icmp slt i64 %162, %167
  br i1 %168, label %169, label %186
169:
  %170 = load i64, ptr %154, align 8
  %171 = icmp eq i64 %170, 0
  br i1 %171, label %172, label %186
172:
  %173 = trunc i64 %162 to i32
  %174 = add i64 %161, 32
  %175 = inttoptr i64 %174 to ptr
  store i32 %173, ptr %175, align 4
  %176 = add i64 %161, 36
  %177 = inttoptr i64 %176 to ptr
  store i32 %149, ptr %177, align 4
  br i1 %150, label %180, label %178
178:
  %179 = add i64 %161, 40
  br label %187
180:
  %181 = xor i64 %162, -1
  %182 = shl i64 %181, 3
  %183 = add i64 %182, %78
  %184 = inttoptr i64 %183 to ptr
  store i64 %161, ptr %184, align 8
  store i64 %163, ptr %140, align 8
  %185 = add nsw i64 %162, 1
  store atomic i64 %185, ptr %141 release, align 8
  store atomic i64 %161, ptr %154 release, align 8
  br label %186
186:
  store atomic i64 0, ptr %138 release, align 8
  br label %197
187:
  %188 = phi i64 [ 0, %178 ], [ %189, %187 ]
  %189 = add nuw nsw i64 %188, 1
  %190 = shl i64 %188, 2
  %191 = add i64 %190, %32
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = add i64 %179, %190
  %195 = inttoptr i64 %194 to ptr
  store i32 %193, ptr %195, align 4
  %196 = icmp eq i64 %69, %189
  br i1 %196, label %180, label %187
197:
  %198 = load atomic i64, ptr %154 acquire, align 8
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %239, label %200
200:
  %201 = add i64 %198, 36
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = zext i32 %203 to i64
  %205 = icmp eq i64 %69, %204
  %206 = add nsw i64 %198, 40
  br i1 %205, label %207, label %227
207:
  %208 = phi i64 [ %225, %224 ], [ 0, %200 ]
  %209 = shl nsw i64 %208, 2
  %210 = add nsw i64 %206, %209
  %211 = add nsw i64 %209, %32
  %212 = inttoptr i64 %210 to ptr
  %213 = load <8 x i32>, ptr %212, align 4
  %214 = inttoptr i64 %211 to ptr
  %215 = load <8 x i32>, ptr %214, align 4
  %216 = icmp ne <8 x i32> %213, %215
  %217 = bitcast <8 x i1> %216 to i8
  %218 = icmp eq i8 %217, 0
  br i1 %218, label %224, label %219
219:
  %220 = tail call i8 @llvm.cttz.i8(i8 %217, i1 true)
  %221 = zext nneg i8 %220 to i64
  %222 = or disjoint i64 %208, %221
  %223 = icmp slt i64 %222, %69
  br i1 %223, label %227, label %232
224:
  %225 = add nuw nsw i64 %208, 8
  %226 = icmp slt i64 %225, %69
  br i1 %226, label %207, label %232
227:
  %228 = shl nuw nsw i64 %152, 3
  %229 = and i64 %228, 24
  %230 = add nsw i64 %198, %229
  %231 = lshr i64 %152, 2
  br label %151
232:
  %233 = add i64 %198, 32
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = zext i32 %235 to i64
  %237 = shl nuw nsw i64 %236, 8
  %238 = or disjoint i64 %237, 6
  br label %372
239:
  %240 = load i64, ptr %71, align 8
  %241 = or i64 %240, 1
  store i64 %241, ptr %71, align 8
  br label %372
242:
  %243 = shl nsw i64 %49, 2
  %244 = add nsw i64 %243, 4
  %245 = add nsw i64 %244, %32
  store i64 %245, ptr %31, align 8
  %246 = load i64, ptr %19, align 8
  br label %57
247:
  %248 = phi i64 [ %51, %53 ], [ %250, %247 ]
  %249 = phi i64 [ 0, %53 ], [ %251, %247 ]
  %250 = add nsw i64 %248, -1
  %251 = add nuw i64 %249, 8
  %252 = shl nsw i64 %249, 2
  %253 = add nsw i64 %56, %252
  %254 = add nsw i64 %252, %32
  %255 = inttoptr i64 %253 to ptr
  %256 = load <8 x i32>, ptr %255, align 4
  %257 = inttoptr i64 %254 to ptr
  store <8 x i32> %256, ptr %257, align 4
  %258 = icmp samesign ugt i64 %248, 1
  br i1 %258, label %247, label %242
259:
  %260 = and i64 %1, 7
  %261 = icmp eq i64 %260, 4
  %262 = select i1 %9, i1 %261, i1 false
  br i1 %262, label %268, label %263
263:
  %264 = add i64 %0, 40
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = or i64 %266, 1
  store i64 %267, ptr %265, align 8
  br label %372
268:
  %269 = shl i64 %2, 32
  %270 = or i64 %269, %1
  %271 = add nsw i64 %0, 35914240
  %272 = xor i64 %270, -7046029254386353131
  %273 = zext i64 %272 to i128
  %274 = xor i64 %3, -2960836687051489901
  %275 = zext i64 %274 to i128
  %276 = mul nuw i128 %273, %275
  %277 = lshr i128 %276, 64
  %278 = xor i128 %277, %276
  %279 = trunc i128 %278 to i64
  %280 = and i64 %279, 32752
  %281 = add nsw i64 %271, %280
  %282 = add i64 %281, 8
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = inttoptr i64 %281 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = and i64 %284, 4294967295
  %288 = icmp ne i64 %286, %270
  %289 = icmp ne i64 %287, %3
  %290 = or i1 %288, %289
  %291 = lshr i64 %284, 32
  %292 = icmp eq i64 %291, 0
  %293 = or i1 %292, %290
  br i1 %293, label %294, label %372
294:
  %295 = add i64 %0, 32
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = shl nsw i64 %1, 1
  %299 = add nsw i64 %297, %298
  %300 = inttoptr i64 %299 to ptr
  %301 = load i32, ptr %300, align 4
  %302 = and i32 %301, 1
  %303 = icmp eq i32 %302, 0
  br i1 %303, label %304, label %309
304:
  %305 = add i64 %0, 40
  %306 = inttoptr i64 %305 to ptr
  %307 = load i64, ptr %306, align 8
  %308 = or i64 %307, 1
  store i64 %308, ptr %306, align 8
  br label %372
309:
  %310 = add i64 %0, 48
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = shl i64 %3, 32
  %314 = ashr i64 %313, 33
  %315 = ashr i64 %269, 33
  %316 = sub nsw i64 %314, %315
  %317 = icmp sgt i64 %316, -1
  br i1 %317, label %347, label %329
318:
  %319 = add i64 %0, 40
  %320 = inttoptr i64 %319 to ptr
  %321 = load i64, ptr %320, align 8
  %322 = or i64 %321, 1
  store i64 %322, ptr %320, align 8
  br label %372
323:
  %324 = add nuw nsw i64 %316, 8
  %325 = lshr i64 %324, 3
  %326 = shl nuw nsw i64 %315, 2
  %327 = add nuw nsw i64 %326, 4
  %328 = add i64 %327, %299
  br label %357
329:
  %330 = phi i64 [ %356, %353 ], [ %312, %309 ]
  %331 = sub nsw i64 %330, %312
  %332 = lshr i64 %331, 1
  %333 = and i64 %332, 4294967294
  %334 = or disjoint i64 %333, 1
  store i64 0, ptr %6, align 8
  call fastcc void @make_interval_7(ptr %6, i64 %0, i64 3, i64 %334)
  %335 = add i64 %0, 40
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %340, label %339
339:
  store i64 %312, ptr %311, align 8
  br label %343
340:
  %341 = load i64, ptr %6, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @intern_5(ptr %5, i64 %0, i64 %312, i64 %341)
  %342 = load i64, ptr %5, align 8
  br label %343
343:
  %344 = phi i64 [ 0, %339 ], [ %342, %340 ]
  %345 = load i64, ptr %336, align 8
  %346 = icmp eq i64 %345, 0
  br i1 %346, label %369, label %372
347:
  %348 = icmp slt i64 %315, 1
  %349 = lshr i32 %301, 1
  %350 = zext nneg i32 %349 to i64
  %351 = icmp sgt i64 %314, %350
  %352 = select i1 %348, i1 true, i1 %351
  br i1 %352, label %318, label %323
353:
  %354 = shl nuw nsw i64 %316, 2
  %355 = add nuw nsw i64 %354, 4
  %356 = add nsw i64 %355, %312
  store i64 %356, ptr %311, align 8
  br label %329
357:
  %358 = phi i64 [ 0, %323 ], [ %361, %357 ]
  %359 = phi i64 [ %325, %323 ], [ %360, %357 ]
  %360 = add nsw i64 %359, -1
  %361 = add nuw i64 %358, 8
  %362 = shl nsw i64 %358, 2
  %363 = add nsw i64 %328, %362
  %364 = add nsw i64 %362, %312
  %365 = inttoptr i64 %363 to ptr
  %366 = load <8 x i32>, ptr %365, align 4
  %367 = inttoptr i64 %364 to ptr
  store <8 x i32> %366, ptr %367, align 4
  %368 = icmp samesign ugt i64 %359, 1
  br i1 %368, label %357, label %353
369:
  store i64 %270, ptr %285, align 8
  %370 = shl i64 %344, 32
  %371 = or i64 %370, %3
  store i64 %371, ptr %283, align 8
  br label %372
372:
  %373 = phi i64 [ %291, %268 ], [ 0, %318 ], [ 0, %304 ], [ 0, %263 ], [ %344, %369 ], [ %344, %343 ], [ 0, %43 ], [ %238, %232 ], [ 0, %239 ], [ 0, %66 ]
  ret i64 %373
}
define i64 @is_prefix(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %6, label %26
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl nsw i64 %1, 1
  %11 = add nsw i64 %9, %10
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = and i32 %13, 1
  %15 = icmp ne i32 %14, 0
  %16 = and i64 %2, 7
  %17 = icmp eq i64 %16, 4
  %18 = select i1 %15, i1 %17, i1 false
  br i1 %18, label %19, label %26
19:
  %20 = shl nsw i64 %2, 1
  %21 = add nsw i64 %9, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = and i32 %23, 1
  %25 = icmp eq i32 %24, 0
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  br label %290
31:
  %32 = lshr i32 %13, 1
  %33 = zext nneg i32 %32 to i64
  %34 = lshr i32 %23, 1
  %35 = icmp samesign ugt i32 %32, %34
  br i1 %35, label %290, label %36
36:
  %37 = add nsw i64 %11, 8
  %38 = add nsw i64 %21, 8
  br label %39
39:
  %40 = phi i64 [ 0, %36 ], [ %56, %55 ]
  %41 = shl nsw i64 %40, 2
  %42 = add nsw i64 %41, %37
  %43 = add nsw i64 %41, %38
  %44 = inttoptr i64 %42 to ptr
  %45 = load <8 x i32>, ptr %44, align 4
  %46 = inttoptr i64 %43 to ptr
  %47 = load <8 x i32>, ptr %46, align 4
  %48 = icmp ne <8 x i32> %45, %47
  %49 = bitcast <8 x i1> %48 to i8
  %50 = icmp eq i8 %49, 0
  br i1 %50, label %55, label %51
51:
  %52 = tail call i8 @llvm.cttz.i8(i8 %49, i1 true)
  %53 = zext nneg i8 %52 to i64
  %54 = or disjoint i64 %40, %53
  br label %58
55:
  %56 = add nuw nsw i64 %40, 8
  %57 = icmp samesign ult i64 %56, %33
  br i1 %57, label %39, label %58
58:
  %59 = phi i64 [ %54, %51 ], [ %56, %55 ]
  %60 = icmp slt i64 %59, %33
  br i1 %60, label %61, label %290
61:
  %62 = shl i64 %59, 2
  %63 = add i64 %62, %37
  %64 = add i64 %62, %38
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = inttoptr i64 %63 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = icmp eq i32 %66, %68
  br i1 %69, label %290, label %70
70:
  %71 = add i64 %0, 40
  %72 = inttoptr i64 %71 to ptr
  br label %73
73:
  %74 = phi i64 [ %9, %70 ], [ %226, %249 ]
  %75 = phi i32 [ %68, %70 ], [ %255, %249 ]
  %76 = phi i32 [ %66, %70 ], [ %253, %249 ]
  %77 = zext i32 %76 to i64
  %78 = zext i32 %75 to i64
  %79 = and i64 %77, 1
  %80 = and i64 %79, %78
  %81 = icmp eq i64 %80, 0
  br i1 %81, label %82, label %290
82:
  %83 = and i64 %78, 1
  %84 = icmp ne i64 %83, 0
  %85 = and i64 %78, 255
  %86 = icmp eq i64 %85, 10
  %87 = or i1 %84, %86
  %88 = and i64 %78, 2
  %89 = icmp eq i64 %88, 0
  %90 = and i64 %78, 4
  %91 = select i1 %89, i64 %90, i64 %85
  %92 = select i1 %87, i64 1, i64 %91
  %93 = icmp ne i64 %79, 0
  %94 = and i64 %77, 255
  %95 = icmp eq i64 %94, 10
  %96 = or i1 %93, %95
  %97 = and i64 %77, 2
  %98 = icmp eq i64 %97, 0
  %99 = and i64 %77, 4
  %100 = select i1 %98, i64 %99, i64 %94
  %101 = select i1 %96, i64 1, i64 %100
  %102 = icmp ne i64 %92, %101
  %103 = icmp eq i64 %92, 1
  %104 = or i1 %103, %102
  br i1 %104, label %105, label %123
105:
  %106 = icmp eq i64 %92, %101
  %107 = icmp eq i64 %92, 14
  %108 = or i1 %107, %106
  %109 = icmp eq i64 %101, 14
  %110 = or i1 %109, %108
  br i1 %110, label %114, label %111
111:
  %112 = load i64, ptr %72, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %72, align 8
  br label %114
114:
  br i1 %103, label %120, label %115
115:
  %116 = icmp samesign ult i64 %92, 7
  br i1 %116, label %117, label %120
117:
  %118 = getelementptr inbounds nuw i64, ptr @1, i64 %92
  %119 = load i64, ptr %118, align 8
  br label %120
120:
  %121 = phi i64 [ %119, %117 ], [ 2, %114 ], [ 0, %115 ]
  %122 = icmp samesign ult i64 %101, 7
  br i1 %122, label %257, label %260
123:
  br i1 %89, label %124, label %290
124:
  %125 = phi i64 [ %267, %266 ], [ %74, %123 ]
  %126 = icmp eq i64 %92, 4
  %127 = shl nuw nsw i64 %78, 1
  br i1 %126, label %130, label %128
128:
  %129 = shl nuw nsw i64 %77, 1
  br label %224
130:
  %131 = add i64 %125, 4
  %132 = add i64 %131, %127
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = shl nuw nsw i64 %77, 1
  %136 = add i64 %131, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp eq i32 %134, %138
  br i1 %139, label %224, label %140
140:
  %141 = add nsw i64 %125, %127
  %142 = add i64 %141, 4
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  %146 = shl nuw nsw i64 %145, 1
  %147 = add nsw i64 %146, %125
  %148 = add i64 %147, 4
  %149 = inttoptr i64 %148 to ptr
  %150 = load i32, ptr %149, align 4
  %151 = add nsw i64 %125, %135
  %152 = add i64 %151, 4
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = zext i32 %154 to i64
  %156 = shl nuw nsw i64 %155, 1
  %157 = add nsw i64 %156, %125
  %158 = add i64 %157, 4
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = icmp eq i32 %160, 6
  %162 = icmp eq i32 %150, 6
  %163 = and i1 %162, %161
  br i1 %163, label %224, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %192, label %168
168:
  %169 = and i64 %78, 5
  %170 = icmp eq i64 %169, 4
  br i1 %170, label %171, label %185
171:
  %172 = inttoptr i64 %141 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %185, label %176
176:
  %177 = xor i32 %173, %166
  %178 = icmp ult i32 %177, 2
  br i1 %178, label %179, label %192
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %220, label %192
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = and i32 %188, 255
  %190 = icmp ne i32 %189, 6
  %191 = or i1 %161, %190
  br i1 %191, label %192, label %220
192:
  %193 = inttoptr i64 %147 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = icmp ult i32 %194, 2
  br i1 %195, label %224, label %196
196:
  %197 = and i64 %77, 7
  %198 = icmp eq i64 %197, 4
  br i1 %198, label %199, label %213
199:
  %200 = inttoptr i64 %151 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = and i32 %201, 1
  %203 = icmp eq i32 %202, 0
  br i1 %203, label %213, label %204
204:
  %205 = xor i32 %201, %194
  %206 = icmp ult i32 %205, 2
  br i1 %206, label %207, label %224
207:
  %208 = add nsw i64 %147, 8
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = and i32 %210, 1
  %212 = icmp eq i32 %211, 0
  br i1 %212, label %220, label %224
213:
  %214 = add nsw i64 %157, 8
  %215 = inttoptr i64 %214 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = and i32 %216, 255
  %218 = icmp ne i32 %217, 6
  %219 = or i1 %162, %218
  br i1 %219, label %224, label %220
220:
  %221 = load i64, ptr %72, align 8
  %222 = or i64 %221, 1
  store i64 %222, ptr %72, align 8
  %223 = load i64, ptr %8, align 8
  br label %224
224:
  %225 = phi i64 [ %129, %128 ], [ %135, %213 ], [ %135, %192 ], [ %135, %204 ], [ %135, %140 ], [ %135, %207 ], [ %135, %220 ], [ %135, %130 ]
  %226 = phi i64 [ %125, %128 ], [ %125, %213 ], [ %125, %192 ], [ %125, %204 ], [ %125, %140 ], [ %125, %207 ], [ %223, %220 ], [ %125, %130 ]
  %227 = phi i1 [ false, %128 ], [ true, %213 ], [ true, %192 ], [ true, %204 ], [ true, %140 ], [ true, %207 ], [ true, %220 ], [ false, %130 ]
  %228 = add nsw i64 %226, %127
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = lshr i32 %230, 1
  %232 = zext nneg i32 %231 to i64
  %233 = add nsw i64 %226, %225
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = lshr i32 %235, 1
  %237 = icmp eq i32 %231, %236
  br i1 %237, label %238, label %290
238:
  br i1 %227, label %239, label %242
239:
  %240 = add i64 %228, 4
  %241 = add i64 %233, 4
  br label %249
242:
  %243 = add nsw i64 %228, 8
  %244 = add nsw i64 %233, 8
  br label %268
245:
  %246 = shl i64 %288, 2
  %247 = add i64 %246, %243
  %248 = add i64 %246, %244
  br label %249
249:
  %250 = phi i64 [ %240, %239 ], [ %247, %245 ]
  %251 = phi i64 [ %241, %239 ], [ %248, %245 ]
  %252 = inttoptr i64 %251 to ptr
  %253 = load i32, ptr %252, align 4
  %254 = inttoptr i64 %250 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = icmp eq i32 %253, %255
  br i1 %256, label %290, label %73
257:
  %258 = getelementptr inbounds nuw i64, ptr @2, i64 %101
  %259 = load i64, ptr %258, align 8
  br label %260
260:
  %261 = phi i64 [ 0, %120 ], [ %259, %257 ]
  %262 = icmp eq i64 %121, %261
  %263 = xor i1 %103, true
  %264 = and i1 %262, %263
  %265 = and i1 %89, %264
  br i1 %265, label %266, label %290
266:
  %267 = load i64, ptr %8, align 8
  br label %124
268:
  %269 = phi i64 [ 0, %242 ], [ %285, %284 ]
  %270 = shl nsw i64 %269, 2
  %271 = add nsw i64 %270, %243
  %272 = add nsw i64 %270, %244
  %273 = inttoptr i64 %271 to ptr
  %274 = load <8 x i32>, ptr %273, align 4
  %275 = inttoptr i64 %272 to ptr
  %276 = load <8 x i32>, ptr %275, align 4
  %277 = icmp ne <8 x i32> %274, %276
  %278 = bitcast <8 x i1> %277 to i8
  %279 = icmp eq i8 %278, 0
  br i1 %279, label %284, label %280
280:
  %281 = tail call i8 @llvm.cttz.i8(i8 %278, i1 true)
  %282 = zext nneg i8 %281 to i64
  %283 = or disjoint i64 %269, %282
  br label %287
284:
  %285 = add nuw nsw i64 %269, 8
  %286 = icmp samesign ult i64 %285, %232
  br i1 %286, label %268, label %287
287:
  %288 = phi i64 [ %283, %280 ], [ %285, %284 ]
  %289 = icmp slt i64 %288, %232
  br i1 %289, label %245, label %290
290:
  %291 = phi i64 [ 1, %58 ], [ 0, %26 ], [ 0, %31 ], [ 0, %61 ], [ 0, %287 ], [ 0, %260 ], [ 0, %249 ], [ 0, %224 ], [ 0, %123 ], [ 0, %73 ]
  ret i64 %291
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i32 @llvm.umin.i32(i32, i32)
