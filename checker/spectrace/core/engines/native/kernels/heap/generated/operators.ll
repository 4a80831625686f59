; made from 25303aac22497a1faef3392ac75f23b910a86bb96c64debfef747a8fda394c52
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@1 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@2 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %38 = phi i64 [ %56, %53 ], [ -1, %52 ], [ %43, %45 ]
  store i64 %38, ptr %0, align 8
  ret void
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %11, i64 %15, i64 %3)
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
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = icmp eq i64 %3, 0
  br i1 %6, label %703, label %7
7:
  %8 = add i64 %1, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %1, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = shl i64 %4, 32
  %13 = add nsw i64 %1, 35652096
  br label %14
14:
  %15 = phi i64 [ %701, %697 ], [ 0, %7 ]
  %16 = phi i64 [ %700, %697 ], [ %3, %7 ]
  %17 = add nsw i64 %16, %15
  %18 = ashr i64 %17, 1
  %19 = shl i64 %18, 2
  %20 = add i64 %19, %2
  %21 = inttoptr i64 %20 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = zext i32 %22 to i64
  %24 = or i64 %4, %23
  %25 = and i64 %24, 3
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %345, label %27
27:
  %28 = icmp eq i64 %4, %23
  br i1 %28, label %342, label %29
29:
  %30 = phi i64 [ %279, %275 ], [ %23, %27 ]
  %31 = phi i64 [ %278, %275 ], [ %4, %27 ]
  %32 = and i64 %30, 1
  %33 = and i64 %32, %31
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %41, label %35
35:
  %36 = shl nuw i64 %30, 32
  %37 = ashr i64 %36, 33
  %38 = shl i64 %31, 32
  %39 = ashr i64 %38, 33
  %40 = sub nsw i64 %37, %39
  br label %342
41:
  %42 = icmp ne i64 %32, 0
  %43 = and i64 %30, 255
  %44 = icmp eq i64 %43, 10
  %45 = or i1 %42, %44
  %46 = and i64 %30, 2
  %47 = icmp eq i64 %46, 0
  %48 = select i1 %47, i64 4, i64 255
  %49 = and i64 %48, %30
  %50 = select i1 %45, i64 1, i64 %49
  %51 = and i64 %31, 1
  %52 = icmp ne i64 %51, 0
  %53 = and i64 %31, 255
  %54 = icmp eq i64 %53, 10
  %55 = or i1 %52, %54
  %56 = and i64 %31, 2
  %57 = icmp eq i64 %56, 0
  %58 = select i1 %57, i64 4, i64 255
  %59 = and i64 %58, %31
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
  br i1 %81, label %285, label %280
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
  br i1 %81, label %293, label %288
90:
  br i1 %62, label %109, label %112
91:
  %92 = shl nuw i64 %30, 32
  %93 = ashr i64 %92, 33
  br label %110
94:
  %95 = load i64, ptr %11, align 8
  %96 = add i64 %95, 200
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = lshr i64 %30, 8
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
  br i1 %52, label %296, label %299
112:
  br i1 %47, label %115, label %113
113:
  %114 = sub nsw i64 %30, %31
  br label %342
115:
  %116 = icmp eq i64 %50, 4
  %117 = load i64, ptr %11, align 8
  %118 = shl nuw nsw i64 %30, 1
  br i1 %116, label %121, label %119
119:
  %120 = shl nsw i64 %31, 1
  br label %235
121:
  %122 = add i64 %117, 4
  %123 = add i64 %122, %118
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = shl nsw i64 %31, 1
  %127 = add i64 %122, %126
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = icmp eq i32 %125, %129
  br i1 %130, label %235, label %131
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
  br i1 %154, label %235, label %155
155:
  %156 = inttoptr i64 %148 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = icmp ult i32 %157, 2
  br i1 %158, label %193, label %159
159:
  %160 = and i64 %30, 5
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
  br i1 %169, label %170, label %193
170:
  %171 = add nsw i64 %148, 8
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %231, label %193
176:
  %177 = add nsw i64 %138, 8
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = and i32 %179, 1
  %182 = icmp ne i32 %181, 0
  %183 = and i64 %180, 255
  %184 = icmp eq i64 %183, 10
  %185 = or i1 %182, %184
  br i1 %185, label %193, label %186
186:
  %187 = and i32 %179, 2
  %188 = icmp eq i32 %187, 0
  %189 = select i1 %188, i64 4, i64 254
  %190 = and i64 %189, %180
  %191 = icmp ne i64 %190, 6
  %192 = or i1 %191, %152
  br i1 %192, label %193, label %231
193:
  %194 = inttoptr i64 %138 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = icmp ult i32 %195, 2
  br i1 %196, label %235, label %197
197:
  %198 = and i64 %31, 7
  %199 = icmp eq i64 %198, 4
  br i1 %199, label %200, label %214
200:
  %201 = inttoptr i64 %142 to ptr
  %202 = load i32, ptr %201, align 4
  %203 = and i32 %202, 1
  %204 = icmp eq i32 %203, 0
  br i1 %204, label %214, label %205
205:
  %206 = xor i32 %202, %195
  %207 = icmp ult i32 %206, 2
  br i1 %207, label %208, label %235
208:
  %209 = add nsw i64 %138, 8
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %231, label %235
214:
  %215 = add nsw i64 %148, 8
  %216 = inttoptr i64 %215 to ptr
  %217 = load i32, ptr %216, align 4
  %218 = zext i32 %217 to i64
  %219 = and i32 %217, 1
  %220 = icmp ne i32 %219, 0
  %221 = and i64 %218, 255
  %222 = icmp eq i64 %221, 10
  %223 = or i1 %220, %222
  br i1 %223, label %235, label %224
224:
  %225 = and i32 %217, 2
  %226 = icmp eq i32 %225, 0
  %227 = select i1 %226, i64 4, i64 254
  %228 = and i64 %227, %218
  %229 = icmp ne i64 %228, 6
  %230 = or i1 %229, %153
  br i1 %230, label %235, label %231
231:
  %232 = load i64, ptr %9, align 8
  %233 = or i64 %232, 1
  store i64 %233, ptr %9, align 8
  %234 = load i64, ptr %11, align 8
  br label %235
235:
  %236 = phi i64 [ %120, %119 ], [ %126, %214 ], [ %126, %224 ], [ %126, %193 ], [ %126, %205 ], [ %126, %131 ], [ %126, %208 ], [ %126, %231 ], [ %126, %121 ]
  %237 = phi i64 [ %117, %119 ], [ %117, %214 ], [ %117, %224 ], [ %117, %193 ], [ %117, %205 ], [ %117, %131 ], [ %117, %208 ], [ %234, %231 ], [ %117, %121 ]
  %238 = phi i1 [ false, %119 ], [ true, %214 ], [ true, %224 ], [ true, %193 ], [ true, %205 ], [ true, %131 ], [ true, %208 ], [ true, %231 ], [ false, %121 ]
  %239 = add nsw i64 %237, %118
  %240 = inttoptr i64 %239 to ptr
  %241 = load i32, ptr %240, align 4
  %242 = lshr i32 %241, 1
  %243 = zext nneg i32 %242 to i64
  %244 = add nsw i64 %237, %236
  %245 = inttoptr i64 %244 to ptr
  %246 = load i32, ptr %245, align 4
  %247 = lshr i32 %246, 1
  %248 = icmp eq i32 %242, %247
  br i1 %248, label %252, label %249
249:
  %250 = zext nneg i32 %247 to i64
  %251 = sub nsw i64 %243, %250
  br label %342
252:
  br i1 %238, label %253, label %261
253:
  %254 = add i64 %239, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = add i64 %244, 4
  %258 = inttoptr i64 %257 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = icmp eq i32 %256, %259
  br i1 %260, label %342, label %275
261:
  %262 = add nsw i64 %239, 8
  %263 = add nsw i64 %244, 8
  br label %320
264:
  %265 = sub nsw i64 %30, %31
  br label %342
266:
  %267 = shl i64 %340, 2
  %268 = add i64 %267, %262
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = add i64 %267, %263
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp eq i32 %270, %273
  br i1 %274, label %342, label %275
275:
  %276 = phi i32 [ %270, %266 ], [ %256, %253 ]
  %277 = phi i32 [ %273, %266 ], [ %259, %253 ]
  %278 = zext i32 %277 to i64
  %279 = zext i32 %276 to i64
  br label %29
280:
  %281 = icmp samesign ult i64 %60, 7
  br i1 %281, label %282, label %285
282:
  %283 = getelementptr inbounds nuw i64, ptr @1, i64 %60
  %284 = load i64, ptr %283, align 8
  br label %285
285:
  %286 = phi i64 [ %284, %282 ], [ 2, %79 ], [ 0, %280 ]
  %287 = icmp eq i64 %80, %286
  br i1 %287, label %90, label %82
288:
  %289 = icmp samesign ult i64 %60, 7
  br i1 %289, label %290, label %293
290:
  %291 = getelementptr inbounds nuw i64, ptr @0, i64 %60
  %292 = load i64, ptr %291, align 8
  br label %293
293:
  %294 = phi i64 [ %292, %290 ], [ -2, %88 ], [ 0, %288 ]
  %295 = add nsw i64 %294, %89
  br label %342
296:
  %297 = shl i64 %31, 32
  %298 = ashr i64 %297, 33
  br label %317
299:
  %300 = ashr i64 %31, 32
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %302, label %317
302:
  %303 = load i64, ptr %11, align 8
  %304 = add i64 %303, 200
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = lshr i64 %31, 8
  %308 = xor i64 %307, -1
  %309 = shl nsw i64 %308, 3
  %310 = add i64 %306, %309
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = add nsw i64 %312, 40
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = sext i32 %315 to i64
  br label %317
317:
  %318 = phi i64 [ %298, %296 ], [ %316, %302 ], [ %300, %299 ]
  %319 = sub nsw i64 %111, %318
  br label %342
320:
  %321 = phi i64 [ 0, %261 ], [ %337, %336 ]
  %322 = shl nsw i64 %321, 2
  %323 = add nsw i64 %322, %262
  %324 = add nsw i64 %322, %263
  %325 = inttoptr i64 %323 to ptr
  %326 = load <8 x i32>, ptr %325, align 4
  %327 = inttoptr i64 %324 to ptr
  %328 = load <8 x i32>, ptr %327, align 4
  %329 = icmp ne <8 x i32> %326, %328
  %330 = bitcast <8 x i1> %329 to i8
  %331 = icmp eq i8 %330, 0
  br i1 %331, label %336, label %332
332:
  %333 = tail call i8 @llvm.cttz.i8(i8 %330, i1 true)
  %334 = zext nneg i8 %333 to i64
  %335 = or disjoint i64 %321, %334
  br label %339
336:
  %337 = add nuw nsw i64 %321, 8
  %338 = icmp samesign ult i64 %337, %243
  br i1 %338, label %320, label %339
339:
  %340 = phi i64 [ %335, %332 ], [ %337, %336 ]
  %341 = icmp slt i64 %340, %243
  br i1 %341, label %266, label %264
342:
  %343 = phi i64 [ %40, %35 ], [ %295, %293 ], [ %319, %317 ], [ %114, %113 ], [ %251, %249 ], [ %265, %264 ], [ 0, %27 ], [ 0, %266 ], [ 0, %253 ]
  %344 = icmp sgt i64 %343, -1
  br label %697
345:
  %346 = or disjoint i64 %12, %23
  %347 = xor i64 %346, -7046029254386353131
  %348 = zext i64 %347 to i128
  %349 = mul nuw i128 %348, 15485907386658061761
  %350 = lshr i128 %349, 64
  %351 = xor i128 %350, %349
  %352 = trunc i128 %351 to i64
  %353 = and i64 %352, 262128
  %354 = add nsw i64 %13, %353
  %355 = add i64 %354, 8
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = inttoptr i64 %354 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = and i64 %357, 4294967295
  %361 = icmp ne i64 %359, %346
  %362 = icmp ne i64 %360, 82
  %363 = or i1 %361, %362
  %364 = lshr i64 %357, 32
  %365 = icmp eq i64 %364, 0
  %366 = or i1 %365, %363
  br i1 %366, label %367, label %694
367:
  %368 = icmp eq i64 %4, %23
  br i1 %368, label %687, label %369
369:
  %370 = phi i64 [ %619, %615 ], [ %4, %367 ]
  %371 = phi i64 [ %618, %615 ], [ %23, %367 ]
  %372 = and i64 %370, 1
  %373 = and i64 %372, %371
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %381, label %375
375:
  %376 = shl nuw i64 %371, 32
  %377 = ashr i64 %376, 33
  %378 = shl i64 %370, 32
  %379 = ashr i64 %378, 33
  %380 = sub nsw i64 %377, %379
  br label %682
381:
  %382 = and i64 %371, 1
  %383 = icmp ne i64 %382, 0
  %384 = and i64 %371, 255
  %385 = icmp eq i64 %384, 10
  %386 = or i1 %383, %385
  %387 = and i64 %371, 2
  %388 = icmp eq i64 %387, 0
  %389 = select i1 %388, i64 4, i64 255
  %390 = and i64 %389, %371
  %391 = select i1 %386, i64 1, i64 %390
  %392 = icmp ne i64 %372, 0
  %393 = and i64 %370, 255
  %394 = icmp eq i64 %393, 10
  %395 = or i1 %392, %394
  %396 = and i64 %370, 2
  %397 = icmp eq i64 %396, 0
  %398 = select i1 %397, i64 4, i64 255
  %399 = and i64 %398, %370
  %400 = select i1 %395, i64 1, i64 %399
  %401 = icmp ne i64 %391, %400
  %402 = icmp eq i64 %391, 1
  %403 = or i1 %401, %402
  br i1 %403, label %404, label %452
404:
  %405 = icmp eq i64 %391, %400
  %406 = icmp eq i64 %391, 14
  %407 = or i1 %405, %406
  %408 = icmp eq i64 %400, 14
  %409 = or i1 %408, %407
  br i1 %409, label %413, label %410
410:
  %411 = load i64, ptr %9, align 8
  %412 = or i64 %411, 1
  store i64 %412, ptr %9, align 8
  br label %413
413:
  br i1 %402, label %419, label %414
414:
  %415 = icmp samesign ult i64 %391, 7
  br i1 %415, label %416, label %419
416:
  %417 = getelementptr inbounds nuw i64, ptr @1, i64 %391
  %418 = load i64, ptr %417, align 8
  br label %419
419:
  %420 = phi i64 [ %418, %416 ], [ 2, %413 ], [ 0, %414 ]
  %421 = icmp eq i64 %400, 1
  br i1 %421, label %625, label %620
422:
  br i1 %402, label %428, label %423
423:
  %424 = icmp samesign ult i64 %391, 7
  br i1 %424, label %425, label %428
425:
  %426 = getelementptr inbounds nuw i64, ptr @1, i64 %391
  %427 = load i64, ptr %426, align 8
  br label %428
428:
  %429 = phi i64 [ %427, %425 ], [ 2, %422 ], [ 0, %423 ]
  br i1 %421, label %633, label %628
430:
  br i1 %402, label %449, label %452
431:
  %432 = shl nuw i64 %371, 32
  %433 = ashr i64 %432, 33
  br label %450
434:
  %435 = load i64, ptr %11, align 8
  %436 = add i64 %435, 200
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = lshr i64 %371, 8
  %440 = xor i64 %439, -1
  %441 = shl nsw i64 %440, 3
  %442 = add i64 %438, %441
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = add nsw i64 %444, 40
  %446 = inttoptr i64 %445 to ptr
  %447 = load i32, ptr %446, align 4
  %448 = sext i32 %447 to i64
  br label %450
449:
  br i1 %383, label %431, label %434
450:
  %451 = phi i64 [ %433, %431 ], [ %448, %434 ]
  br i1 %392, label %636, label %639
452:
  br i1 %388, label %455, label %453
453:
  %454 = sub nsw i64 %371, %370
  br label %682
455:
  %456 = icmp eq i64 %391, 4
  %457 = load i64, ptr %11, align 8
  %458 = shl nuw nsw i64 %371, 1
  br i1 %456, label %461, label %459
459:
  %460 = shl nsw i64 %370, 1
  br label %575
461:
  %462 = add i64 %457, 4
  %463 = add i64 %462, %458
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = shl nsw i64 %370, 1
  %467 = add i64 %462, %466
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = icmp eq i32 %465, %469
  br i1 %470, label %575, label %471
471:
  %472 = add nsw i64 %457, %458
  %473 = add i64 %472, 4
  %474 = inttoptr i64 %473 to ptr
  %475 = load i32, ptr %474, align 4
  %476 = zext i32 %475 to i64
  %477 = shl nuw nsw i64 %476, 1
  %478 = add nsw i64 %477, %457
  %479 = add i64 %478, 4
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = add nsw i64 %457, %466
  %483 = add i64 %482, 4
  %484 = inttoptr i64 %483 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = zext i32 %485 to i64
  %487 = shl nuw nsw i64 %486, 1
  %488 = add nsw i64 %487, %457
  %489 = add i64 %488, 4
  %490 = inttoptr i64 %489 to ptr
  %491 = load i32, ptr %490, align 4
  %492 = icmp eq i32 %491, 6
  %493 = icmp eq i32 %481, 6
  %494 = and i1 %493, %492
  br i1 %494, label %575, label %495
495:
  %496 = inttoptr i64 %488 to ptr
  %497 = load i32, ptr %496, align 4
  %498 = icmp ult i32 %497, 2
  br i1 %498, label %533, label %499
499:
  %500 = and i64 %371, 5
  %501 = icmp eq i64 %500, 4
  br i1 %501, label %502, label %516
502:
  %503 = inttoptr i64 %472 to ptr
  %504 = load i32, ptr %503, align 4
  %505 = and i32 %504, 1
  %506 = icmp eq i32 %505, 0
  br i1 %506, label %516, label %507
507:
  %508 = xor i32 %504, %497
  %509 = icmp ult i32 %508, 2
  br i1 %509, label %510, label %533
510:
  %511 = add nsw i64 %488, 8
  %512 = inttoptr i64 %511 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = and i32 %513, 1
  %515 = icmp eq i32 %514, 0
  br i1 %515, label %571, label %533
516:
  %517 = add nsw i64 %478, 8
  %518 = inttoptr i64 %517 to ptr
  %519 = load i32, ptr %518, align 4
  %520 = zext i32 %519 to i64
  %521 = and i32 %519, 1
  %522 = icmp ne i32 %521, 0
  %523 = and i64 %520, 255
  %524 = icmp eq i64 %523, 10
  %525 = or i1 %522, %524
  br i1 %525, label %533, label %526
526:
  %527 = and i32 %519, 2
  %528 = icmp eq i32 %527, 0
  %529 = select i1 %528, i64 4, i64 254
  %530 = and i64 %529, %520
  %531 = icmp ne i64 %530, 6
  %532 = or i1 %531, %492
  br i1 %532, label %533, label %571
533:
  %534 = inttoptr i64 %478 to ptr
  %535 = load i32, ptr %534, align 4
  %536 = icmp ult i32 %535, 2
  br i1 %536, label %575, label %537
537:
  %538 = and i64 %370, 7
  %539 = icmp eq i64 %538, 4
  br i1 %539, label %540, label %554
540:
  %541 = inttoptr i64 %482 to ptr
  %542 = load i32, ptr %541, align 4
  %543 = and i32 %542, 1
  %544 = icmp eq i32 %543, 0
  br i1 %544, label %554, label %545
545:
  %546 = xor i32 %542, %535
  %547 = icmp ult i32 %546, 2
  br i1 %547, label %548, label %575
548:
  %549 = add nsw i64 %478, 8
  %550 = inttoptr i64 %549 to ptr
  %551 = load i32, ptr %550, align 4
  %552 = and i32 %551, 1
  %553 = icmp eq i32 %552, 0
  br i1 %553, label %571, label %575
554:
  %555 = add nsw i64 %488, 8
  %556 = inttoptr i64 %555 to ptr
  %557 = load i32, ptr %556, align 4
  %558 = zext i32 %557 to i64
  %559 = and i32 %557, 1
  %560 = icmp ne i32 %559, 0
  %561 = and i64 %558, 255
  %562 = icmp eq i64 %561, 10
  %563 = or i1 %560, %562
  br i1 %563, label %575, label %564
564:
  %565 = and i32 %557, 2
  %566 = icmp eq i32 %565, 0
  %567 = select i1 %566, i64 4, i64 254
  %568 = and i64 %567, %558
  %569 = icmp ne i64 %568, 6
  %570 = or i1 %569, %493
  br i1 %570, label %575, label %571
571:
  %572 = load i64, ptr %9, align 8
  %573 = or i64 %572, 1
  store i64 %573, ptr %9, align 8
  %574 = load i64, ptr %11, align 8
  br label %575
575:
  %576 = phi i64 [ %460, %459 ], [ %466, %554 ], [ %466, %564 ], [ %466, %533 ], [ %466, %545 ], [ %466, %471 ], [ %466, %548 ], [ %466, %571 ], [ %466, %461 ]
  %577 = phi i64 [ %457, %459 ], [ %457, %554 ], [ %457, %564 ], [ %457, %533 ], [ %457, %545 ], [ %457, %471 ], [ %457, %548 ], [ %574, %571 ], [ %457, %461 ]
  %578 = phi i1 [ false, %459 ], [ true, %554 ], [ true, %564 ], [ true, %533 ], [ true, %545 ], [ true, %471 ], [ true, %548 ], [ true, %571 ], [ false, %461 ]
  %579 = add nsw i64 %577, %458
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = lshr i32 %581, 1
  %583 = zext nneg i32 %582 to i64
  %584 = add nsw i64 %577, %576
  %585 = inttoptr i64 %584 to ptr
  %586 = load i32, ptr %585, align 4
  %587 = lshr i32 %586, 1
  %588 = icmp eq i32 %582, %587
  br i1 %588, label %592, label %589
589:
  %590 = zext nneg i32 %587 to i64
  %591 = sub nsw i64 %583, %590
  br label %682
592:
  br i1 %578, label %593, label %601
593:
  %594 = add i64 %579, 4
  %595 = inttoptr i64 %594 to ptr
  %596 = load i32, ptr %595, align 4
  %597 = add i64 %584, 4
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = icmp eq i32 %596, %599
  br i1 %600, label %687, label %615
601:
  %602 = add nsw i64 %579, 8
  %603 = add nsw i64 %584, 8
  br label %660
604:
  %605 = sub nsw i64 %371, %370
  br label %682
606:
  %607 = shl i64 %680, 2
  %608 = add i64 %607, %602
  %609 = inttoptr i64 %608 to ptr
  %610 = load i32, ptr %609, align 4
  %611 = add i64 %607, %603
  %612 = inttoptr i64 %611 to ptr
  %613 = load i32, ptr %612, align 4
  %614 = icmp eq i32 %610, %613
  br i1 %614, label %687, label %615
615:
  %616 = phi i32 [ %613, %606 ], [ %599, %593 ]
  %617 = phi i32 [ %610, %606 ], [ %596, %593 ]
  %618 = zext i32 %617 to i64
  %619 = zext i32 %616 to i64
  br label %369
620:
  %621 = icmp samesign ult i64 %400, 7
  br i1 %621, label %622, label %625
622:
  %623 = getelementptr inbounds nuw i64, ptr @1, i64 %400
  %624 = load i64, ptr %623, align 8
  br label %625
625:
  %626 = phi i64 [ %624, %622 ], [ 2, %419 ], [ 0, %620 ]
  %627 = icmp eq i64 %420, %626
  br i1 %627, label %430, label %422
628:
  %629 = icmp samesign ult i64 %400, 7
  br i1 %629, label %630, label %633
630:
  %631 = getelementptr inbounds nuw i64, ptr @0, i64 %400
  %632 = load i64, ptr %631, align 8
  br label %633
633:
  %634 = phi i64 [ %632, %630 ], [ -2, %428 ], [ 0, %628 ]
  %635 = add nsw i64 %634, %429
  br label %682
636:
  %637 = shl i64 %370, 32
  %638 = ashr i64 %637, 33
  br label %657
639:
  %640 = ashr i64 %370, 32
  %641 = icmp eq i64 %640, 0
  br i1 %641, label %642, label %657
642:
  %643 = load i64, ptr %11, align 8
  %644 = add i64 %643, 200
  %645 = inttoptr i64 %644 to ptr
  %646 = load i64, ptr %645, align 8
  %647 = lshr i64 %370, 8
  %648 = xor i64 %647, -1
  %649 = shl nsw i64 %648, 3
  %650 = add i64 %646, %649
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = add nsw i64 %652, 40
  %654 = inttoptr i64 %653 to ptr
  %655 = load i32, ptr %654, align 4
  %656 = sext i32 %655 to i64
  br label %657
657:
  %658 = phi i64 [ %638, %636 ], [ %656, %642 ], [ %640, %639 ]
  %659 = sub nsw i64 %451, %658
  br label %682
660:
  %661 = phi i64 [ 0, %601 ], [ %677, %676 ]
  %662 = shl nsw i64 %661, 2
  %663 = add nsw i64 %662, %602
  %664 = add nsw i64 %662, %603
  %665 = inttoptr i64 %663 to ptr
  %666 = load <8 x i32>, ptr %665, align 4
  %667 = inttoptr i64 %664 to ptr
  %668 = load <8 x i32>, ptr %667, align 4
  %669 = icmp ne <8 x i32> %666, %668
  %670 = bitcast <8 x i1> %669 to i8
  %671 = icmp eq i8 %670, 0
  br i1 %671, label %676, label %672
672:
  %673 = tail call i8 @llvm.cttz.i8(i8 %670, i1 true)
  %674 = zext nneg i8 %673 to i64
  %675 = or disjoint i64 %661, %674
  br label %679
676:
  %677 = add nuw nsw i64 %661, 8
  %678 = icmp samesign ult i64 %677, %583
  br i1 %678, label %660, label %679
679:
  %680 = phi i64 [ %675, %672 ], [ %677, %676 ]
  %681 = icmp slt i64 %680, %583
  br i1 %681, label %606, label %604
682:
  %683 = phi i64 [ %380, %375 ], [ %635, %633 ], [ %659, %657 ], [ %454, %453 ], [ %591, %589 ], [ %605, %604 ]
  %684 = freeze i64 %683
  %685 = icmp slt i64 %684, 0
  %686 = select i1 %685, i64 258, i64 2
  br label %687
687:
  %688 = phi i64 [ 2, %367 ], [ %686, %682 ], [ 2, %606 ], [ 2, %593 ]
  %689 = load i64, ptr %9, align 8
  %690 = icmp eq i64 %689, 0
  br i1 %690, label %691, label %694
691:
  store i64 %346, ptr %358, align 8
  %692 = shl nuw nsw i64 %688, 32
  %693 = or disjoint i64 %692, 82
  store i64 %693, ptr %356, align 8
  br label %694
694:
  %695 = phi i64 [ %364, %345 ], [ %688, %691 ], [ %688, %687 ]
  %696 = icmp ne i64 %695, 258
  br label %697
697:
  %698 = phi i1 [ %696, %694 ], [ %344, %342 ]
  %699 = add nsw i64 %18, 1
  %700 = select i1 %698, i64 %18, i64 %16
  %701 = select i1 %698, i64 %15, i64 %699
  %702 = icmp slt i64 %701, %700
  br i1 %702, label %14, label %703
703:
  %704 = phi i64 [ 0, %5 ], [ %701, %697 ]
  store i64 %704, ptr %0, align 8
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
  call fastcc void @4(ptr %4, i64 %0, i64 %10, i64 %14, i64 %2)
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
  %55 = phi i64 [ %53, %50 ], [ -1, %49 ], [ %40, %42 ]
  ret i64 %55
}
define noundef i64 @check_pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp eq i64 %1, %2
  br i1 %4, label %249, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  br label %10
10:
  %11 = phi i64 [ %1, %5 ], [ %217, %213 ]
  %12 = phi i64 [ %2, %5 ], [ %216, %213 ]
  %13 = and i64 %11, 1
  %14 = and i64 %13, %12
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %249
16:
  %17 = icmp ne i64 %13, 0
  %18 = and i64 %11, 255
  %19 = icmp eq i64 %18, 10
  %20 = or i1 %17, %19
  %21 = and i64 %11, 2
  %22 = icmp eq i64 %21, 0
  %23 = select i1 %22, i64 4, i64 255
  %24 = and i64 %23, %11
  %25 = select i1 %20, i64 1, i64 %24
  %26 = and i64 %12, 1
  %27 = icmp ne i64 %26, 0
  %28 = and i64 %12, 255
  %29 = icmp eq i64 %28, 10
  %30 = or i1 %27, %29
  %31 = and i64 %12, 2
  %32 = icmp eq i64 %31, 0
  %33 = select i1 %32, i64 4, i64 255
  %34 = and i64 %33, %12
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
  br i1 %56, label %218, label %221
57:
  br i1 %22, label %58, label %249
58:
  %59 = icmp eq i64 %25, 4
  %60 = load i64, ptr %9, align 8
  %61 = shl nsw i64 %11, 1
  br i1 %59, label %64, label %62
62:
  %63 = shl nsw i64 %12, 1
  br label %178
64:
  %65 = add i64 %60, 4
  %66 = add i64 %65, %61
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = shl nsw i64 %12, 1
  %70 = add i64 %65, %69
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = icmp eq i32 %68, %72
  br i1 %73, label %178, label %74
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
  br i1 %97, label %178, label %98
98:
  %99 = inttoptr i64 %91 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = icmp ult i32 %100, 2
  br i1 %101, label %136, label %102
102:
  %103 = and i64 %11, 5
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
  br i1 %112, label %113, label %136
113:
  %114 = add nsw i64 %91, 8
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = and i32 %116, 1
  %118 = icmp eq i32 %117, 0
  br i1 %118, label %174, label %136
119:
  %120 = add nsw i64 %81, 8
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = zext i32 %122 to i64
  %124 = and i32 %122, 1
  %125 = icmp ne i32 %124, 0
  %126 = and i64 %123, 255
  %127 = icmp eq i64 %126, 10
  %128 = or i1 %125, %127
  br i1 %128, label %136, label %129
129:
  %130 = and i32 %122, 2
  %131 = icmp eq i32 %130, 0
  %132 = select i1 %131, i64 4, i64 254
  %133 = and i64 %132, %123
  %134 = icmp ne i64 %133, 6
  %135 = or i1 %95, %134
  br i1 %135, label %136, label %174
136:
  %137 = inttoptr i64 %81 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp ult i32 %138, 2
  br i1 %139, label %178, label %140
140:
  %141 = and i64 %12, 7
  %142 = icmp eq i64 %141, 4
  br i1 %142, label %143, label %157
143:
  %144 = inttoptr i64 %85 to ptr
  %145 = load i32, ptr %144, align 4
  %146 = and i32 %145, 1
  %147 = icmp eq i32 %146, 0
  br i1 %147, label %157, label %148
148:
  %149 = xor i32 %145, %138
  %150 = icmp ult i32 %149, 2
  br i1 %150, label %151, label %178
151:
  %152 = add nsw i64 %81, 8
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = and i32 %154, 1
  %156 = icmp eq i32 %155, 0
  br i1 %156, label %174, label %178
157:
  %158 = add nsw i64 %91, 8
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = zext i32 %160 to i64
  %162 = and i32 %160, 1
  %163 = icmp ne i32 %162, 0
  %164 = and i64 %161, 255
  %165 = icmp eq i64 %164, 10
  %166 = or i1 %163, %165
  br i1 %166, label %178, label %167
167:
  %168 = and i32 %160, 2
  %169 = icmp eq i32 %168, 0
  %170 = select i1 %169, i64 4, i64 254
  %171 = and i64 %170, %161
  %172 = icmp ne i64 %171, 6
  %173 = or i1 %96, %172
  br i1 %173, label %178, label %174
174:
  %175 = load i64, ptr %7, align 8
  %176 = or i64 %175, 1
  store i64 %176, ptr %7, align 8
  %177 = load i64, ptr %9, align 8
  br label %178
178:
  %179 = phi i64 [ %63, %62 ], [ %69, %157 ], [ %69, %167 ], [ %69, %136 ], [ %69, %148 ], [ %69, %74 ], [ %69, %151 ], [ %69, %174 ], [ %69, %64 ]
  %180 = phi i64 [ %60, %62 ], [ %60, %157 ], [ %60, %167 ], [ %60, %136 ], [ %60, %148 ], [ %60, %74 ], [ %60, %151 ], [ %177, %174 ], [ %60, %64 ]
  %181 = phi i1 [ false, %62 ], [ true, %157 ], [ true, %167 ], [ true, %136 ], [ true, %148 ], [ true, %74 ], [ true, %151 ], [ true, %174 ], [ false, %64 ]
  %182 = add nsw i64 %180, %61
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = lshr i32 %184, 1
  %186 = zext nneg i32 %185 to i64
  %187 = add nsw i64 %180, %179
  %188 = inttoptr i64 %187 to ptr
  %189 = load i32, ptr %188, align 4
  %190 = lshr i32 %189, 1
  %191 = icmp eq i32 %185, %190
  br i1 %191, label %192, label %249
192:
  br i1 %181, label %193, label %201
193:
  %194 = add i64 %182, 4
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = add i64 %187, 4
  %198 = inttoptr i64 %197 to ptr
  %199 = load i32, ptr %198, align 4
  %200 = icmp eq i32 %196, %199
  br i1 %200, label %249, label %213
201:
  %202 = add nsw i64 %182, 8
  %203 = add nsw i64 %187, 8
  br label %227
204:
  %205 = shl i64 %247, 2
  %206 = add i64 %205, %202
  %207 = inttoptr i64 %206 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = add i64 %205, %203
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = icmp eq i32 %208, %211
  br i1 %212, label %249, label %213
213:
  %214 = phi i32 [ %208, %204 ], [ %196, %193 ]
  %215 = phi i32 [ %211, %204 ], [ %199, %193 ]
  %216 = zext i32 %215 to i64
  %217 = zext i32 %214 to i64
  br label %10
218:
  %219 = getelementptr inbounds nuw i64, ptr @2, i64 %35
  %220 = load i64, ptr %219, align 8
  br label %221
221:
  %222 = phi i64 [ 0, %54 ], [ %220, %218 ]
  %223 = icmp eq i64 %55, %222
  %224 = xor i1 %37, true
  %225 = and i1 %223, %224
  %226 = and i1 %22, %225
  br i1 %226, label %58, label %249
227:
  %228 = phi i64 [ 0, %201 ], [ %244, %243 ]
  %229 = shl nsw i64 %228, 2
  %230 = add nsw i64 %229, %202
  %231 = add nsw i64 %229, %203
  %232 = inttoptr i64 %230 to ptr
  %233 = load <8 x i32>, ptr %232, align 4
  %234 = inttoptr i64 %231 to ptr
  %235 = load <8 x i32>, ptr %234, align 4
  %236 = icmp ne <8 x i32> %233, %235
  %237 = bitcast <8 x i1> %236 to i8
  %238 = icmp eq i8 %237, 0
  br i1 %238, label %243, label %239
239:
  %240 = tail call i8 @llvm.cttz.i8(i8 %237, i1 true)
  %241 = zext nneg i8 %240 to i64
  %242 = or disjoint i64 %228, %241
  br label %246
243:
  %244 = add nuw nsw i64 %228, 8
  %245 = icmp samesign ult i64 %244, %186
  br i1 %245, label %227, label %246
246:
  %247 = phi i64 [ %242, %239 ], [ %244, %243 ]
  %248 = icmp slt i64 %247, %186
  br i1 %248, label %204, label %249
249:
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
  br i1 %15, label %16, label %275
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
  br i1 %27, label %28, label %275
28:
  %29 = icmp eq i64 %2, %13
  br i1 %29, label %308, label %30
30:
  %31 = add i64 %0, 40
  %32 = inttoptr i64 %31 to ptr
  br label %33
33:
  %34 = phi i64 [ %8, %30 ], [ %204, %237 ]
  %35 = phi i64 [ %13, %30 ], [ %241, %237 ]
  %36 = phi i64 [ %2, %30 ], [ %240, %237 ]
  %37 = and i64 %35, 1
  %38 = and i64 %37, %36
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %40, label %308
40:
  %41 = icmp ne i64 %37, 0
  %42 = and i64 %35, 255
  %43 = icmp eq i64 %42, 10
  %44 = or i1 %41, %43
  %45 = and i64 %35, 2
  %46 = icmp eq i64 %45, 0
  %47 = select i1 %46, i64 4, i64 255
  %48 = and i64 %47, %35
  %49 = select i1 %44, i64 1, i64 %48
  %50 = and i64 %36, 1
  %51 = icmp ne i64 %50, 0
  %52 = and i64 %36, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %36, 2
  %56 = icmp eq i64 %55, 0
  %57 = select i1 %56, i64 4, i64 255
  %58 = and i64 %57, %36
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
  br i1 %80, label %242, label %245
81:
  br i1 %46, label %82, label %308
82:
  %83 = phi i64 [ %252, %251 ], [ %34, %81 ]
  %84 = icmp eq i64 %49, 4
  %85 = shl nuw nsw i64 %35, 1
  br i1 %84, label %88, label %86
86:
  %87 = shl nsw i64 %36, 1
  br label %202
88:
  %89 = add i64 %83, 4
  %90 = add i64 %89, %85
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = shl nsw i64 %36, 1
  %94 = add i64 %89, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = icmp eq i32 %92, %96
  br i1 %97, label %202, label %98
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
  br i1 %121, label %202, label %122
122:
  %123 = inttoptr i64 %115 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = icmp ult i32 %124, 2
  br i1 %125, label %160, label %126
126:
  %127 = and i64 %35, 5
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
  br i1 %136, label %137, label %160
137:
  %138 = add nsw i64 %115, 8
  %139 = inttoptr i64 %138 to ptr
  %140 = load i32, ptr %139, align 4
  %141 = and i32 %140, 1
  %142 = icmp eq i32 %141, 0
  br i1 %142, label %198, label %160
143:
  %144 = add nsw i64 %105, 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = and i32 %146, 1
  %149 = icmp ne i32 %148, 0
  %150 = and i64 %147, 255
  %151 = icmp eq i64 %150, 10
  %152 = or i1 %149, %151
  br i1 %152, label %160, label %153
153:
  %154 = and i32 %146, 2
  %155 = icmp eq i32 %154, 0
  %156 = select i1 %155, i64 4, i64 254
  %157 = and i64 %156, %147
  %158 = icmp ne i64 %157, 6
  %159 = or i1 %119, %158
  br i1 %159, label %160, label %198
160:
  %161 = inttoptr i64 %105 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = icmp ult i32 %162, 2
  br i1 %163, label %202, label %164
164:
  %165 = and i64 %36, 7
  %166 = icmp eq i64 %165, 4
  br i1 %166, label %167, label %181
167:
  %168 = inttoptr i64 %109 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = and i32 %169, 1
  %171 = icmp eq i32 %170, 0
  br i1 %171, label %181, label %172
172:
  %173 = xor i32 %169, %162
  %174 = icmp ult i32 %173, 2
  br i1 %174, label %175, label %202
175:
  %176 = add nsw i64 %105, 8
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = and i32 %178, 1
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %198, label %202
181:
  %182 = add nsw i64 %115, 8
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = and i32 %184, 1
  %187 = icmp ne i32 %186, 0
  %188 = and i64 %185, 255
  %189 = icmp eq i64 %188, 10
  %190 = or i1 %187, %189
  br i1 %190, label %202, label %191
191:
  %192 = and i32 %184, 2
  %193 = icmp eq i32 %192, 0
  %194 = select i1 %193, i64 4, i64 254
  %195 = and i64 %194, %185
  %196 = icmp ne i64 %195, 6
  %197 = or i1 %120, %196
  br i1 %197, label %202, label %198
198:
  %199 = load i64, ptr %32, align 8
  %200 = or i64 %199, 1
  store i64 %200, ptr %32, align 8
  %201 = load i64, ptr %6, align 8
  br label %202
202:
  %203 = phi i64 [ %87, %86 ], [ %93, %181 ], [ %93, %191 ], [ %93, %160 ], [ %93, %172 ], [ %93, %98 ], [ %93, %175 ], [ %93, %198 ], [ %93, %88 ]
  %204 = phi i64 [ %83, %86 ], [ %83, %181 ], [ %83, %191 ], [ %83, %160 ], [ %83, %172 ], [ %83, %98 ], [ %83, %175 ], [ %201, %198 ], [ %83, %88 ]
  %205 = phi i1 [ false, %86 ], [ true, %181 ], [ true, %191 ], [ true, %160 ], [ true, %172 ], [ true, %98 ], [ true, %175 ], [ true, %198 ], [ false, %88 ]
  %206 = add nsw i64 %204, %85
  %207 = inttoptr i64 %206 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = lshr i32 %208, 1
  %210 = zext nneg i32 %209 to i64
  %211 = add nsw i64 %204, %203
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = lshr i32 %213, 1
  %215 = icmp eq i32 %209, %214
  br i1 %215, label %216, label %308
216:
  br i1 %205, label %217, label %225
217:
  %218 = add i64 %206, 4
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = add i64 %211, 4
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = icmp eq i32 %220, %223
  br i1 %224, label %308, label %237
225:
  %226 = add nsw i64 %206, 8
  %227 = add nsw i64 %211, 8
  br label %253
228:
  %229 = shl i64 %273, 2
  %230 = add i64 %229, %226
  %231 = inttoptr i64 %230 to ptr
  %232 = load i32, ptr %231, align 4
  %233 = add i64 %229, %227
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = icmp eq i32 %232, %235
  br i1 %236, label %308, label %237
237:
  %238 = phi i32 [ %232, %228 ], [ %220, %217 ]
  %239 = phi i32 [ %235, %228 ], [ %223, %217 ]
  %240 = zext i32 %239 to i64
  %241 = zext i32 %238 to i64
  br label %33
242:
  %243 = getelementptr inbounds nuw i64, ptr @2, i64 %59
  %244 = load i64, ptr %243, align 8
  br label %245
245:
  %246 = phi i64 [ 0, %78 ], [ %244, %242 ]
  %247 = icmp eq i64 %79, %246
  %248 = xor i1 %61, true
  %249 = and i1 %247, %248
  %250 = and i1 %46, %249
  br i1 %250, label %251, label %308
251:
  %252 = load i64, ptr %6, align 8
  br label %82
253:
  %254 = phi i64 [ 0, %225 ], [ %270, %269 ]
  %255 = shl nsw i64 %254, 2
  %256 = add nsw i64 %255, %226
  %257 = add nsw i64 %255, %227
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  %261 = load <8 x i32>, ptr %260, align 4
  %262 = icmp ne <8 x i32> %259, %261
  %263 = bitcast <8 x i1> %262 to i8
  %264 = icmp eq i8 %263, 0
  br i1 %264, label %269, label %265
265:
  %266 = tail call i8 @llvm.cttz.i8(i8 %263, i1 true)
  %267 = zext nneg i8 %266 to i64
  %268 = or disjoint i64 %254, %267
  br label %272
269:
  %270 = add nuw nsw i64 %254, 8
  %271 = icmp samesign ult i64 %270, %210
  br i1 %271, label %253, label %272
272:
  %273 = phi i64 [ %268, %265 ], [ %270, %269 ]
  %274 = icmp slt i64 %273, %210
  br i1 %274, label %228, label %308
275:
  %276 = add i64 %9, 4
  %277 = inttoptr i64 %276 to ptr
  %278 = load i32, ptr %277, align 4
  %279 = zext i32 %278 to i64
  %280 = and i64 %2, 1
  %281 = icmp ne i64 %280, 0
  %282 = and i64 %2, 255
  %283 = icmp eq i64 %282, 10
  %284 = or i1 %281, %283
  %285 = and i64 %2, 2
  %286 = icmp eq i64 %285, 0
  %287 = select i1 %286, i64 4, i64 255
  %288 = and i64 %287, %2
  %289 = select i1 %284, i64 1, i64 %288
  %290 = icmp eq i64 %289, %279
  %291 = icmp eq i32 %278, 14
  %292 = or i1 %291, %290
  %293 = icmp eq i64 %289, 14
  %294 = or i1 %293, %292
  br i1 %294, label %300, label %295
295:
  %296 = add i64 %0, 40
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = or i64 %298, 1
  store i64 %299, ptr %297, align 8
  br label %308
300:
  %301 = and i64 %2, 3
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %303, label %308
303:
  %304 = inttoptr i64 %9 to ptr
  %305 = load i32, ptr %304, align 4
  %306 = lshr i32 %305, 1
  %307 = zext nneg i32 %306 to i64
  call fastcc void @4(ptr %4, i64 %0, i64 %10, i64 %307, i64 %2)
  br label %308
308:
  %309 = add i64 %0, 40
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %313, label %328
313:
  %314 = add nsw i64 %0, 35914240
  %315 = shl i64 %2, 32
  %316 = or i64 %315, %1
  %317 = xor i64 %316, -7046029254386353131
  %318 = zext i64 %317 to i128
  %319 = mul nuw i128 %318, 15485907386658061781
  %320 = lshr i128 %319, 64
  %321 = xor i128 %320, %319
  %322 = trunc i128 %321 to i64
  %323 = and i64 %322, 32752
  %324 = add nsw i64 %314, %323
  %325 = inttoptr i64 %324 to ptr
  store i64 %316, ptr %325, align 8
  %326 = add i64 %324, 8
  %327 = inttoptr i64 %326 to ptr
  store i64 1108101562438, ptr %327, align 8
  br label %328
328:
  ret i64 0
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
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
  %39 = alloca i64, align 8
  %40 = alloca i64, align 8
  %41 = alloca i64, align 8
  %42 = alloca i64, align 8
  %43 = alloca i64, align 8
  %44 = alloca i64, align 8
  %45 = alloca i64, align 8
  %46 = alloca i64, align 8
  %47 = alloca i64, align 8
  %48 = alloca i64, align 8
  %49 = alloca i64, align 8
  %50 = alloca i64, align 8
  %51 = alloca i64, align 8
  %52 = alloca i64, align 8
  %53 = alloca i64, align 8
  %54 = alloca i64, align 8
  %55 = add i64 %1, 32
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add i64 %57, 320
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %1, 48
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add nsw i64 %63, 4
  %65 = icmp slt i64 %4, 1
  %66 = add nsw i64 %60, 2
  br i1 %65, label %85, label %67
67:
  %68 = add i64 %57, 368
  %69 = inttoptr i64 %68 to ptr
  %70 = add i64 %57, 344
  %71 = inttoptr i64 %70 to ptr
  %72 = shl i64 %60, 2
  %73 = add i64 %72, %2
  br label %10813
74:
  %75 = add nsw i64 %10816, %60
  %76 = mul nsw i64 %10814, %3
  %77 = add i64 %73, %76
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = shl i64 %75, 2
  %81 = add i64 %80, %64
  %82 = inttoptr i64 %81 to ptr
  store i32 %79, ptr %82, align 4
  br label %83
83:
  %84 = icmp eq i64 %4, %10815
  br i1 %84, label %85, label %10813
85:
  %86 = shl i64 %4, 2
  %87 = mul i64 %86, %66
  %88 = add nsw i64 %64, %87
  store i64 %88, ptr %62, align 8
  %89 = add i64 %57, 384
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %57, 392
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = icmp slt i64 %94, 1
  br i1 %95, label %5488, label %96
96:
  %97 = icmp ne i64 %5, 0
  %98 = add nsw i64 %1, 36209152
  %99 = add nsw i64 %1, 35947008
  %100 = add i64 %1, 40
  %101 = inttoptr i64 %100 to ptr
  %102 = icmp eq i64 %5, 0
  br label %103
103:
  %104 = phi i64 [ 0, %96 ], [ %105, %5484 ]
  %105 = add nuw nsw i64 %104, 1
  %106 = load i64, ptr %56, align 8
  %107 = add i64 %106, 320
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = shl i64 %109, 2
  %111 = add i64 %110, 8
  br i1 %65, label %5484, label %112
112:
  %113 = shl i64 %104, 3
  %114 = add i64 %113, %91
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = shl i64 %116, 2
  %118 = and i64 %117, 17179869180
  %119 = add i64 %118, %2
  %120 = icmp ult i64 %116, 4294967296
  %121 = and i64 %116, 8589934592
  %122 = icmp eq i64 %121, 0
  %123 = add i64 %118, %64
  br label %2866
124:
  %125 = load i64, ptr %56, align 8
  %126 = shl nuw nsw i64 %2881, 1
  %127 = add nsw i64 %125, %126
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = and i32 %129, -2
  %131 = icmp eq i32 %130, 2
  br i1 %131, label %2862, label %132
132:
  br i1 %122, label %161, label %133
133:
  %134 = and i64 %2876, 7
  %135 = icmp eq i64 %134, 4
  %136 = select i1 %97, i1 %135, i1 false
  br i1 %136, label %137, label %2862
137:
  %138 = load i64, ptr %56, align 8
  %139 = shl nuw nsw i64 %2876, 1
  %140 = add i64 %138, 4
  %141 = add i64 %140, %139
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = or i64 %2881, 1
  %146 = xor i64 %144, -7046029254386353131
  %147 = xor i64 %145, -2960836687051489901
  %148 = zext i64 %146 to i128
  %149 = zext i64 %147 to i128
  %150 = mul nuw i128 %148, %149
  %151 = lshr i128 %150, 64
  %152 = xor i128 %151, %150
  %153 = trunc i128 %152 to i64
  %154 = and i64 %153, 524272
  %155 = add nsw i64 %154, %98
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = shl nuw i64 %145, 32
  %159 = or disjoint i64 %158, %144
  %160 = icmp eq i64 %157, %159
  br i1 %160, label %2882, label %2886
161:
  %162 = and i64 %2876, 3
  %163 = icmp eq i64 %162, 0
  %164 = select i1 %102, i1 %163, i1 false
  br i1 %164, label %165, label %172
165:
  %166 = load i64, ptr %56, align 8
  %167 = shl nuw nsw i64 %2876, 1
  %168 = add nsw i64 %166, %167
  %169 = inttoptr i64 %168 to ptr
  %170 = load i32, ptr %169, align 4
  %171 = icmp ult i32 %170, 10
  br i1 %171, label %172, label %2864
172:
  %173 = or i64 %2881, 1
  %174 = xor i64 %2876, -7046029254386353131
  %175 = xor i64 %173, -2960836687051489901
  %176 = zext i64 %174 to i128
  %177 = zext i64 %175 to i128
  %178 = mul nuw i128 %177, %176
  %179 = lshr i128 %178, 64
  %180 = xor i128 %179, %178
  %181 = trunc i128 %180 to i64
  %182 = and i64 %181, 524272
  %183 = add nsw i64 %182, %98
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = shl nuw i64 %173, 32
  %187 = or disjoint i64 %186, %2876
  %188 = icmp eq i64 %185, %187
  br i1 %188, label %189, label %193
189:
  %190 = add i64 %183, 8
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  br label %5474
193:
  %194 = load i64, ptr %56, align 8
  %195 = shl nuw nsw i64 %2881, 1
  %196 = add nsw i64 %194, %195
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = and i32 %198, -2
  %200 = icmp eq i32 %199, 2
  br i1 %200, label %201, label %210
201:
  %202 = add nsw i64 %196, 8
  %203 = inttoptr i64 %202 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = zext i32 %204 to i64
  store i64 0, ptr %54, align 8
  %206 = add i64 %194, 376
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = icmp eq i64 %208, %205
  br i1 %209, label %2843, label %2771
210:
  br i1 %102, label %211, label %216
211:
  %212 = add i64 %194, 456
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = icmp ne i64 %214, 0
  br label %216
216:
  %217 = phi i1 [ %215, %211 ], [ false, %210 ]
  %218 = and i64 %2876, 7
  %219 = icmp eq i64 %218, 4
  br i1 %219, label %220, label %1416
220:
  %221 = shl nuw nsw i64 %2876, 1
  %222 = add nsw i64 %194, %221
  %223 = inttoptr i64 %222 to ptr
  %224 = load i32, ptr %223, align 4
  %225 = lshr i32 %224, 1
  %226 = icmp eq i32 %225, 0
  br i1 %226, label %1416, label %227
227:
  %228 = zext nneg i32 %225 to i64
  %229 = add i64 %222, 4
  %230 = inttoptr i64 %229 to ptr
  %231 = load i32, ptr %230, align 4
  %232 = zext i32 %231 to i64
  %233 = shl nuw nsw i64 %232, 1
  %234 = shl nuw nsw i64 %228, 2
  %235 = add i64 %194, 4
  %236 = add i64 %235, %234
  %237 = add i64 %236, %233
  %238 = inttoptr i64 %237 to ptr
  %239 = load i32, ptr %238, align 4
  %240 = and i32 %239, 3
  %241 = icmp eq i32 %240, 0
  %242 = select i1 %241, i1 true, i1 %217
  br i1 %242, label %1416, label %243
243:
  store i64 0, ptr %53, align 8
  %244 = or disjoint i64 %221, 4
  %245 = add i64 %244, %194
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = zext i32 %247 to i64
  %249 = xor i64 %248, -7046029254386353131
  %250 = xor i64 %2881, -2960836687051489901
  %251 = zext i64 %249 to i128
  %252 = zext i64 %250 to i128
  %253 = mul nuw i128 %251, %252
  %254 = lshr i128 %253, 64
  %255 = xor i128 %254, %253
  %256 = trunc i128 %255 to i64
  %257 = and i64 %256, 524272
  %258 = add nsw i64 %257, %98
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = shl nuw i64 %2881, 32
  %262 = or disjoint i64 %261, %248
  %263 = icmp eq i64 %260, %262
  br i1 %263, label %881, label %885
264:
  %265 = load i64, ptr %56, align 8
  %266 = shl i64 %1350, 1
  %267 = and i64 %266, 8589934590
  %268 = load i64, ptr %62, align 8
  %269 = lshr i64 %1350, 31
  %270 = and i64 %269, 8589934590
  %271 = add nsw i64 %265, %270
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = lshr i32 %273, 1
  %275 = zext nneg i32 %274 to i64
  %276 = add nsw i64 %271, 8
  %277 = add nuw nsw i64 %275, 7
  %278 = lshr i64 %277, 3
  %279 = icmp eq i64 %278, 0
  br i1 %279, label %1353, label %1367
280:
  %281 = phi i64 [ 0, %283 ], [ %794, %786 ]
  %282 = icmp eq i64 %1382, %1363
  br i1 %282, label %796, label %1379
283:
  %284 = icmp slt i64 %1380, 1
  br i1 %284, label %280, label %285
285:
  %286 = add i64 %1383, %1365
  %287 = inttoptr i64 %286 to ptr
  br label %1385
288:
  %289 = add i64 %1398, 4
  %290 = inttoptr i64 %289 to ptr
  %291 = load i32, ptr %290, align 4
  %292 = zext i32 %291 to i64
  %293 = shl nuw nsw i64 %292, 1
  %294 = shl i64 %380, 2
  %295 = add i64 %1396, 8
  %296 = add i64 %295, %294
  %297 = add i64 %296, %293
  %298 = inttoptr i64 %297 to ptr
  %299 = load i32, ptr %298, align 4
  br label %300
300:
  %301 = phi i32 [ %299, %288 ], [ %1395, %379 ]
  %302 = add i64 %244, %1396
  %303 = inttoptr i64 %302 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = zext i32 %304 to i64
  %306 = shl nuw nsw i64 %305, 1
  %307 = add nsw i64 %306, %1396
  %308 = add nsw i64 %307, 8
  %309 = inttoptr i64 %307 to ptr
  %310 = load i32, ptr %309, align 4
  %311 = lshr i32 %310, 1
  %312 = zext nneg i32 %311 to i64
  %313 = icmp ult i32 %310, 258
  br i1 %313, label %314, label %333
314:
  %315 = insertelement <8 x i32> poison, i32 %301, i64 0
  %316 = shufflevector <8 x i32> %315, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %317
317:
  %318 = phi i64 [ %331, %330 ], [ 0, %314 ]
  %319 = shl nsw i64 %318, 2
  %320 = add nsw i64 %319, %308
  %321 = inttoptr i64 %320 to ptr
  %322 = load <8 x i32>, ptr %321, align 4
  %323 = icmp eq <8 x i32> %322, %316
  %324 = bitcast <8 x i1> %323 to i8
  %325 = icmp eq i8 %324, 0
  br i1 %325, label %330, label %326
326:
  %327 = tail call i8 @llvm.cttz.i8(i8 %324, i1 true)
  %328 = zext nneg i8 %327 to i64
  %329 = or disjoint i64 %318, %328
  br label %345
330:
  %331 = add nuw nsw i64 %318, 8
  %332 = icmp samesign ult i64 %331, %312
  br i1 %332, label %317, label %345
333:
  %334 = zext i32 %301 to i64
  %335 = load i64, ptr %101, align 8
  store i64 0, ptr %10, align 8
  call fastcc void @4(ptr %10, i64 %1, i64 %308, i64 %312, i64 %334)
  %336 = load i64, ptr %10, align 8
  store i64 %335, ptr %101, align 8
  %337 = icmp slt i64 %336, %312
  br i1 %337, label %338, label %344
338:
  %339 = shl i64 %336, 2
  %340 = add i64 %339, %308
  %341 = inttoptr i64 %340 to ptr
  %342 = load i32, ptr %341, align 4
  %343 = icmp eq i32 %301, %342
  br i1 %343, label %349, label %344
344:
  br label %349
345:
  %346 = phi i64 [ %329, %326 ], [ %331, %330 ]
  %347 = icmp slt i64 %346, %312
  %348 = select i1 %347, i64 %346, i64 -1
  br label %349
349:
  %350 = phi i64 [ %348, %345 ], [ -1, %344 ], [ %336, %338 ]
  %351 = tail call i64 @llvm.smax.i64(i64 %350, i64 0)
  %352 = load i64, ptr %56, align 8
  %353 = shl i64 %351, 2
  %354 = add i64 %1366, %353
  %355 = add i64 %354, %352
  %356 = inttoptr i64 %355 to ptr
  %357 = load i32, ptr %356, align 4
  %358 = zext i32 %357 to i64
  store i64 0, ptr %50, align 8
  %359 = add i64 %352, 376
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %361, %1394
  br i1 %362, label %1406, label %382
363:
  %364 = phi i64 [ 0, %1385 ], [ %377, %376 ]
  %365 = shl nsw i64 %364, 2
  %366 = add nsw i64 %1399, %365
  %367 = inttoptr i64 %366 to ptr
  %368 = load <8 x i32>, ptr %367, align 4
  %369 = icmp eq <8 x i32> %368, %1405
  %370 = bitcast <8 x i1> %369 to i8
  %371 = icmp eq i8 %370, 0
  br i1 %371, label %376, label %372
372:
  %373 = tail call i8 @llvm.cttz.i8(i8 %370, i1 true)
  %374 = zext nneg i8 %373 to i64
  %375 = or disjoint i64 %364, %374
  br label %379
376:
  %377 = add nuw nsw i64 %364, 8
  %378 = icmp samesign ult i64 %377, %1403
  br i1 %378, label %363, label %379
379:
  %380 = phi i64 [ %375, %372 ], [ %377, %376 ]
  %381 = icmp slt i64 %380, %1403
  br i1 %381, label %288, label %300
382:
  %383 = and i64 %358, 3
  %384 = icmp eq i64 %383, 0
  br i1 %384, label %413, label %385
385:
  %386 = and i32 %357, 1
  %387 = icmp ne i32 %386, 0
  %388 = and i64 %358, 254
  %389 = icmp samesign ult i64 %388, 14
  %390 = select i1 %387, i1 true, i1 %389
  br i1 %390, label %1406, label %391
391:
  %392 = add nsw i64 %352, %1397
  %393 = add i64 %392, 4
  %394 = inttoptr i64 %393 to ptr
  %395 = load i32, ptr %394, align 4
  %396 = zext i32 %395 to i64
  %397 = shl nuw nsw i64 %396, 1
  %398 = add nsw i64 %397, %352
  %399 = add nsw i64 %398, 8
  %400 = inttoptr i64 %398 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = lshr i32 %401, 1
  %403 = zext nneg i32 %402 to i64
  %404 = insertelement <8 x i32> poison, i32 %357, i64 0
  %405 = shufflevector <8 x i32> %404, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %433
406:
  %407 = add nsw i64 %392, 8
  %408 = shl i64 %450, 2
  %409 = add i64 %407, %408
  %410 = inttoptr i64 %409 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = zext i32 %411 to i64
  br label %452
413:
  %414 = xor i64 %358, -7046029254386353131
  %415 = xor i64 %1394, -2960836687051489901
  %416 = zext i64 %414 to i128
  %417 = zext i64 %415 to i128
  %418 = mul nuw i128 %416, %417
  %419 = lshr i128 %418, 64
  %420 = xor i128 %419, %418
  %421 = trunc i128 %420 to i64
  %422 = and i64 %421, 262128
  %423 = add nsw i64 %99, %422
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  %426 = shl nuw i64 %1394, 32
  %427 = or disjoint i64 %426, %358
  %428 = icmp eq i64 %425, %427
  br i1 %428, label %429, label %455
429:
  %430 = add i64 %423, 8
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  br label %452
433:
  %434 = phi i64 [ 0, %391 ], [ %447, %446 ]
  %435 = shl nsw i64 %434, 2
  %436 = add nsw i64 %399, %435
  %437 = inttoptr i64 %436 to ptr
  %438 = load <8 x i32>, ptr %437, align 4
  %439 = icmp eq <8 x i32> %438, %405
  %440 = bitcast <8 x i1> %439 to i8
  %441 = icmp eq i8 %440, 0
  br i1 %441, label %446, label %442
442:
  %443 = tail call i8 @llvm.cttz.i8(i8 %440, i1 true)
  %444 = zext nneg i8 %443 to i64
  %445 = or disjoint i64 %434, %444
  br label %449
446:
  %447 = add nuw nsw i64 %434, 8
  %448 = icmp samesign ult i64 %447, %403
  br i1 %448, label %433, label %449
449:
  %450 = phi i64 [ %445, %442 ], [ %447, %446 ]
  %451 = icmp slt i64 %450, %403
  br i1 %451, label %406, label %452
452:
  %453 = phi i64 [ %358, %449 ], [ %432, %429 ], [ %412, %406 ]
  %454 = icmp eq i64 %453, 0
  br i1 %454, label %455, label %1406
455:
  call fastcc void @6(ptr %50, i64 %1, i64 %358, i64 %1394)
  %456 = load i64, ptr %50, align 8
  br label %1406
457:
  br i1 %102, label %783, label %458
458:
  %459 = load i64, ptr %101, align 8
  %460 = icmp eq i64 %1407, %1387
  br i1 %460, label %779, label %461
461:
  %462 = phi i64 [ %674, %712 ], [ %459, %458 ]
  %463 = phi i64 [ %716, %712 ], [ %1407, %458 ]
  %464 = phi i64 [ %715, %712 ], [ %1387, %458 ]
  %465 = and i64 %463, 1
  %466 = and i64 %465, %464
  %467 = icmp eq i64 %466, 0
  br i1 %467, label %474, label %468
468:
  %469 = shl i64 %463, 32
  %470 = ashr i64 %469, 33
  %471 = shl i64 %464, 32
  %472 = ashr i64 %471, 33
  %473 = sub nsw i64 %470, %472
  br label %780
474:
  %475 = icmp ne i64 %465, 0
  %476 = and i64 %463, 255
  %477 = icmp eq i64 %476, 10
  %478 = or i1 %475, %477
  %479 = and i64 %463, 2
  %480 = icmp eq i64 %479, 0
  %481 = select i1 %480, i64 4, i64 255
  %482 = and i64 %481, %463
  %483 = select i1 %478, i64 1, i64 %482
  %484 = and i64 %464, 1
  %485 = icmp ne i64 %484, 0
  %486 = and i64 %464, 255
  %487 = icmp eq i64 %486, 10
  %488 = or i1 %485, %487
  %489 = and i64 %464, 2
  %490 = icmp eq i64 %489, 0
  %491 = select i1 %490, i64 4, i64 255
  %492 = and i64 %491, %464
  %493 = select i1 %488, i64 1, i64 %492
  %494 = icmp ne i64 %483, %493
  %495 = icmp eq i64 %483, 1
  %496 = or i1 %495, %494
  br i1 %496, label %497, label %548
497:
  %498 = icmp eq i64 %483, %493
  %499 = icmp eq i64 %483, 14
  %500 = or i1 %499, %498
  %501 = icmp eq i64 %493, 14
  %502 = or i1 %501, %500
  br i1 %502, label %505, label %503
503:
  %504 = or i64 %462, 1
  store i64 %504, ptr %101, align 8
  br label %505
505:
  %506 = phi i64 [ %462, %497 ], [ %504, %503 ]
  br i1 %495, label %512, label %507
507:
  %508 = icmp samesign ult i64 %483, 7
  br i1 %508, label %509, label %512
509:
  %510 = getelementptr inbounds nuw i64, ptr @1, i64 %483
  %511 = load i64, ptr %510, align 8
  br label %512
512:
  %513 = phi i64 [ %511, %509 ], [ 2, %505 ], [ 0, %507 ]
  %514 = icmp eq i64 %493, 1
  br i1 %514, label %722, label %717
515:
  br i1 %495, label %521, label %516
516:
  %517 = icmp samesign ult i64 %483, 7
  br i1 %517, label %518, label %521
518:
  %519 = getelementptr inbounds nuw i64, ptr @1, i64 %483
  %520 = load i64, ptr %519, align 8
  br label %521
521:
  %522 = phi i64 [ %520, %518 ], [ 2, %515 ], [ 0, %516 ]
  br i1 %514, label %730, label %725
523:
  br i1 %495, label %545, label %548
524:
  %525 = shl i64 %463, 32
  %526 = ashr i64 %525, 33
  br label %546
527:
  %528 = ashr i64 %463, 32
  %529 = icmp eq i64 %528, 0
  br i1 %529, label %530, label %546
530:
  %531 = load i64, ptr %56, align 8
  %532 = add i64 %531, 200
  %533 = inttoptr i64 %532 to ptr
  %534 = load i64, ptr %533, align 8
  %535 = lshr i64 %463, 8
  %536 = xor i64 %535, -1
  %537 = shl nsw i64 %536, 3
  %538 = add i64 %534, %537
  %539 = inttoptr i64 %538 to ptr
  %540 = load i64, ptr %539, align 8
  %541 = add nsw i64 %540, 40
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = sext i32 %543 to i64
  br label %546
545:
  br i1 %475, label %524, label %527
546:
  %547 = phi i64 [ %526, %524 ], [ %544, %530 ], [ %528, %527 ]
  br i1 %485, label %733, label %736
548:
  %549 = phi i64 [ %506, %523 ], [ %462, %474 ]
  br i1 %480, label %552, label %550
550:
  %551 = sub nsw i64 %463, %464
  br label %780
552:
  %553 = icmp eq i64 %483, 4
  %554 = load i64, ptr %56, align 8
  %555 = shl nsw i64 %463, 1
  br i1 %553, label %558, label %556
556:
  %557 = shl nsw i64 %464, 1
  br label %671
558:
  %559 = add i64 %554, 4
  %560 = add i64 %559, %555
  %561 = inttoptr i64 %560 to ptr
  %562 = load i32, ptr %561, align 4
  %563 = shl nsw i64 %464, 1
  %564 = add i64 %559, %563
  %565 = inttoptr i64 %564 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = icmp eq i32 %562, %566
  br i1 %567, label %671, label %568
568:
  %569 = add nsw i64 %554, %555
  %570 = add i64 %569, 4
  %571 = inttoptr i64 %570 to ptr
  %572 = load i32, ptr %571, align 4
  %573 = zext i32 %572 to i64
  %574 = shl nuw nsw i64 %573, 1
  %575 = add nsw i64 %574, %554
  %576 = add i64 %575, 4
  %577 = inttoptr i64 %576 to ptr
  %578 = load i32, ptr %577, align 4
  %579 = add nsw i64 %554, %563
  %580 = add i64 %579, 4
  %581 = inttoptr i64 %580 to ptr
  %582 = load i32, ptr %581, align 4
  %583 = zext i32 %582 to i64
  %584 = shl nuw nsw i64 %583, 1
  %585 = add nsw i64 %584, %554
  %586 = add i64 %585, 4
  %587 = inttoptr i64 %586 to ptr
  %588 = load i32, ptr %587, align 4
  %589 = icmp eq i32 %588, 6
  %590 = icmp eq i32 %578, 6
  %591 = and i1 %590, %589
  br i1 %591, label %671, label %592
592:
  %593 = inttoptr i64 %585 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = icmp ult i32 %594, 2
  br i1 %595, label %630, label %596
596:
  %597 = and i64 %463, 5
  %598 = icmp eq i64 %597, 4
  br i1 %598, label %599, label %613
599:
  %600 = inttoptr i64 %569 to ptr
  %601 = load i32, ptr %600, align 4
  %602 = and i32 %601, 1
  %603 = icmp eq i32 %602, 0
  br i1 %603, label %613, label %604
604:
  %605 = xor i32 %601, %594
  %606 = icmp ult i32 %605, 2
  br i1 %606, label %607, label %630
607:
  %608 = add nsw i64 %585, 8
  %609 = inttoptr i64 %608 to ptr
  %610 = load i32, ptr %609, align 4
  %611 = and i32 %610, 1
  %612 = icmp eq i32 %611, 0
  br i1 %612, label %668, label %630
613:
  %614 = add nsw i64 %575, 8
  %615 = inttoptr i64 %614 to ptr
  %616 = load i32, ptr %615, align 4
  %617 = zext i32 %616 to i64
  %618 = and i32 %616, 1
  %619 = icmp ne i32 %618, 0
  %620 = and i64 %617, 255
  %621 = icmp eq i64 %620, 10
  %622 = or i1 %619, %621
  br i1 %622, label %630, label %623
623:
  %624 = and i32 %616, 2
  %625 = icmp eq i32 %624, 0
  %626 = select i1 %625, i64 4, i64 254
  %627 = and i64 %626, %617
  %628 = icmp ne i64 %627, 6
  %629 = or i1 %628, %589
  br i1 %629, label %630, label %668
630:
  %631 = inttoptr i64 %575 to ptr
  %632 = load i32, ptr %631, align 4
  %633 = icmp ult i32 %632, 2
  br i1 %633, label %671, label %634
634:
  %635 = and i64 %464, 7
  %636 = icmp eq i64 %635, 4
  br i1 %636, label %637, label %651
637:
  %638 = inttoptr i64 %579 to ptr
  %639 = load i32, ptr %638, align 4
  %640 = and i32 %639, 1
  %641 = icmp eq i32 %640, 0
  br i1 %641, label %651, label %642
642:
  %643 = xor i32 %639, %632
  %644 = icmp ult i32 %643, 2
  br i1 %644, label %645, label %671
645:
  %646 = add nsw i64 %575, 8
  %647 = inttoptr i64 %646 to ptr
  %648 = load i32, ptr %647, align 4
  %649 = and i32 %648, 1
  %650 = icmp eq i32 %649, 0
  br i1 %650, label %668, label %671
651:
  %652 = add nsw i64 %585, 8
  %653 = inttoptr i64 %652 to ptr
  %654 = load i32, ptr %653, align 4
  %655 = zext i32 %654 to i64
  %656 = and i32 %654, 1
  %657 = icmp ne i32 %656, 0
  %658 = and i64 %655, 255
  %659 = icmp eq i64 %658, 10
  %660 = or i1 %657, %659
  br i1 %660, label %671, label %661
661:
  %662 = and i32 %654, 2
  %663 = icmp eq i32 %662, 0
  %664 = select i1 %663, i64 4, i64 254
  %665 = and i64 %664, %655
  %666 = icmp eq i64 %665, 6
  br i1 %666, label %667, label %671
667:
  br i1 %590, label %671, label %668
668:
  %669 = or i64 %549, 1
  store i64 %669, ptr %101, align 8
  %670 = load i64, ptr %56, align 8
  br label %671
671:
  %672 = phi i64 [ %557, %556 ], [ %563, %651 ], [ %563, %661 ], [ %563, %630 ], [ %563, %642 ], [ %563, %568 ], [ %563, %667 ], [ %563, %668 ], [ %563, %558 ], [ %563, %645 ]
  %673 = phi i64 [ %554, %556 ], [ %554, %651 ], [ %554, %661 ], [ %554, %630 ], [ %554, %642 ], [ %554, %568 ], [ %554, %667 ], [ %670, %668 ], [ %554, %558 ], [ %554, %645 ]
  %674 = phi i64 [ %549, %556 ], [ %549, %651 ], [ %549, %661 ], [ %549, %630 ], [ %549, %642 ], [ %549, %568 ], [ %549, %667 ], [ %669, %668 ], [ %549, %558 ], [ %549, %645 ]
  %675 = phi i1 [ false, %556 ], [ true, %651 ], [ true, %661 ], [ true, %630 ], [ true, %642 ], [ true, %568 ], [ true, %667 ], [ true, %668 ], [ false, %558 ], [ true, %645 ]
  %676 = add nsw i64 %673, %555
  %677 = inttoptr i64 %676 to ptr
  %678 = load i32, ptr %677, align 4
  %679 = lshr i32 %678, 1
  %680 = zext nneg i32 %679 to i64
  %681 = add nsw i64 %673, %672
  %682 = inttoptr i64 %681 to ptr
  %683 = load i32, ptr %682, align 4
  %684 = lshr i32 %683, 1
  %685 = icmp eq i32 %679, %684
  br i1 %685, label %689, label %686
686:
  %687 = zext nneg i32 %684 to i64
  %688 = sub nsw i64 %680, %687
  br label %780
689:
  br i1 %675, label %690, label %698
690:
  %691 = add i64 %676, 4
  %692 = inttoptr i64 %691 to ptr
  %693 = load i32, ptr %692, align 4
  %694 = add i64 %681, 4
  %695 = inttoptr i64 %694 to ptr
  %696 = load i32, ptr %695, align 4
  %697 = icmp eq i32 %693, %696
  br i1 %697, label %779, label %712
698:
  %699 = add nsw i64 %676, 8
  %700 = add nsw i64 %681, 8
  br label %757
701:
  %702 = sub nsw i64 %463, %464
  br label %780
703:
  %704 = shl i64 %777, 2
  %705 = add i64 %704, %699
  %706 = inttoptr i64 %705 to ptr
  %707 = load i32, ptr %706, align 4
  %708 = add i64 %704, %700
  %709 = inttoptr i64 %708 to ptr
  %710 = load i32, ptr %709, align 4
  %711 = icmp eq i32 %707, %710
  br i1 %711, label %779, label %712
712:
  %713 = phi i32 [ %707, %703 ], [ %693, %690 ]
  %714 = phi i32 [ %710, %703 ], [ %696, %690 ]
  %715 = zext i32 %714 to i64
  %716 = zext i32 %713 to i64
  br label %461
717:
  %718 = icmp samesign ult i64 %493, 7
  br i1 %718, label %719, label %722
719:
  %720 = getelementptr inbounds nuw i64, ptr @1, i64 %493
  %721 = load i64, ptr %720, align 8
  br label %722
722:
  %723 = phi i64 [ %721, %719 ], [ 2, %512 ], [ 0, %717 ]
  %724 = icmp eq i64 %513, %723
  br i1 %724, label %523, label %515
725:
  %726 = icmp samesign ult i64 %493, 7
  br i1 %726, label %727, label %730
727:
  %728 = getelementptr inbounds nuw i64, ptr @0, i64 %493
  %729 = load i64, ptr %728, align 8
  br label %730
730:
  %731 = phi i64 [ %729, %727 ], [ -2, %521 ], [ 0, %725 ]
  %732 = add nsw i64 %731, %522
  br label %780
733:
  %734 = shl i64 %464, 32
  %735 = ashr i64 %734, 33
  br label %754
736:
  %737 = ashr i64 %464, 32
  %738 = icmp eq i64 %737, 0
  br i1 %738, label %739, label %754
739:
  %740 = load i64, ptr %56, align 8
  %741 = add i64 %740, 200
  %742 = inttoptr i64 %741 to ptr
  %743 = load i64, ptr %742, align 8
  %744 = lshr i64 %464, 8
  %745 = xor i64 %744, -1
  %746 = shl nsw i64 %745, 3
  %747 = add i64 %743, %746
  %748 = inttoptr i64 %747 to ptr
  %749 = load i64, ptr %748, align 8
  %750 = add nsw i64 %749, 40
  %751 = inttoptr i64 %750 to ptr
  %752 = load i32, ptr %751, align 4
  %753 = sext i32 %752 to i64
  br label %754
754:
  %755 = phi i64 [ %735, %733 ], [ %753, %739 ], [ %737, %736 ]
  %756 = sub nsw i64 %547, %755
  br label %780
757:
  %758 = phi i64 [ 0, %698 ], [ %774, %773 ]
  %759 = shl nsw i64 %758, 2
  %760 = add nsw i64 %759, %699
  %761 = add nsw i64 %759, %700
  %762 = inttoptr i64 %760 to ptr
  %763 = load <8 x i32>, ptr %762, align 4
  %764 = inttoptr i64 %761 to ptr
  %765 = load <8 x i32>, ptr %764, align 4
  %766 = icmp ne <8 x i32> %763, %765
  %767 = bitcast <8 x i1> %766 to i8
  %768 = icmp eq i8 %767, 0
  br i1 %768, label %773, label %769
769:
  %770 = tail call i8 @llvm.cttz.i8(i8 %767, i1 true)
  %771 = zext nneg i8 %770 to i64
  %772 = or disjoint i64 %758, %771
  br label %776
773:
  %774 = add nuw nsw i64 %758, 8
  %775 = icmp samesign ult i64 %774, %680
  br i1 %775, label %757, label %776
776:
  %777 = phi i64 [ %772, %769 ], [ %774, %773 ]
  %778 = icmp slt i64 %777, %680
  br i1 %778, label %703, label %701
779:
  store i64 %459, ptr %101, align 8
  br label %786
780:
  %781 = phi i64 [ %473, %468 ], [ %732, %730 ], [ %756, %754 ], [ %551, %550 ], [ %688, %686 ], [ %702, %701 ]
  store i64 %459, ptr %101, align 8
  %782 = icmp sgt i64 %781, -1
  br i1 %782, label %786, label %785
783:
  %784 = icmp slt i64 %1407, %1387
  br i1 %784, label %785, label %786
785:
  br label %786
786:
  %787 = phi i64 [ %1407, %785 ], [ %1387, %783 ], [ %1387, %780 ], [ %1387, %779 ]
  %788 = phi i64 [ 0, %785 ], [ %1386, %783 ], [ %1386, %780 ], [ %1386, %779 ]
  %789 = shl i64 %788, 2
  %790 = add i64 %789, %268
  %791 = inttoptr i64 %790 to ptr
  store i32 %1393, ptr %791, align 4
  %792 = icmp eq i64 %1407, %787
  %793 = zext i1 %792 to i64
  %794 = add nsw i64 %788, %793
  %795 = icmp eq i64 %1389, %1380
  br i1 %795, label %280, label %1385
796:
  %797 = phi i64 [ 1, %1379 ], [ %281, %280 ]
  %798 = load i64, ptr %56, align 8
  br label %799
799:
  %800 = phi i64 [ %1356, %1353 ], [ %798, %796 ]
  %801 = phi i64 [ %275, %1353 ], [ %797, %796 ]
  %802 = inttoptr i64 %268 to ptr
  %803 = load i32, ptr %802, align 4
  %804 = zext i32 %803 to i64
  store i64 0, ptr %49, align 8
  %805 = add i64 %800, 376
  %806 = inttoptr i64 %805 to ptr
  %807 = load i64, ptr %806, align 8
  %808 = icmp eq i64 %807, %804
  br i1 %808, label %1409, label %809
809:
  br i1 %163, label %839, label %810
810:
  %811 = and i32 %2875, 1
  %812 = icmp ne i32 %811, 0
  %813 = and i64 %2876, 252
  %814 = icmp samesign ult i64 %813, 14
  %815 = select i1 %812, i1 true, i1 %814
  br i1 %815, label %1409, label %816
816:
  %817 = shl nuw nsw i64 %804, 1
  %818 = add nsw i64 %800, %817
  %819 = add i64 %818, 4
  %820 = inttoptr i64 %819 to ptr
  %821 = load i32, ptr %820, align 4
  %822 = zext i32 %821 to i64
  %823 = shl nuw nsw i64 %822, 1
  %824 = add nsw i64 %823, %800
  %825 = add nsw i64 %824, 8
  %826 = inttoptr i64 %824 to ptr
  %827 = load i32, ptr %826, align 4
  %828 = lshr i32 %827, 1
  %829 = zext nneg i32 %828 to i64
  %830 = insertelement <8 x i32> poison, i32 %2875, i64 0
  %831 = shufflevector <8 x i32> %830, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %857
832:
  %833 = add nsw i64 %818, 8
  %834 = shl i64 %874, 2
  %835 = add i64 %833, %834
  %836 = inttoptr i64 %835 to ptr
  %837 = load i32, ptr %836, align 4
  %838 = zext i32 %837 to i64
  br label %876
839:
  %840 = xor i64 %804, -2960836687051489901
  %841 = zext i64 %840 to i128
  %842 = mul nuw i128 %841, %176
  %843 = lshr i128 %842, 64
  %844 = xor i128 %843, %842
  %845 = trunc i128 %844 to i64
  %846 = and i64 %845, 262128
  %847 = add nsw i64 %99, %846
  %848 = inttoptr i64 %847 to ptr
  %849 = load i64, ptr %848, align 8
  %850 = shl nuw i64 %804, 32
  %851 = or disjoint i64 %850, %2876
  %852 = icmp eq i64 %849, %851
  br i1 %852, label %853, label %879
853:
  %854 = add i64 %847, 8
  %855 = inttoptr i64 %854 to ptr
  %856 = load i64, ptr %855, align 8
  br label %876
857:
  %858 = phi i64 [ 0, %816 ], [ %871, %870 ]
  %859 = shl nsw i64 %858, 2
  %860 = add nsw i64 %825, %859
  %861 = inttoptr i64 %860 to ptr
  %862 = load <8 x i32>, ptr %861, align 4
  %863 = icmp eq <8 x i32> %862, %831
  %864 = bitcast <8 x i1> %863 to i8
  %865 = icmp eq i8 %864, 0
  br i1 %865, label %870, label %866
866:
  %867 = tail call i8 @llvm.cttz.i8(i8 %864, i1 true)
  %868 = zext nneg i8 %867 to i64
  %869 = or disjoint i64 %858, %868
  br label %873
870:
  %871 = add nuw nsw i64 %858, 8
  %872 = icmp samesign ult i64 %871, %829
  br i1 %872, label %857, label %873
873:
  %874 = phi i64 [ %869, %866 ], [ %871, %870 ]
  %875 = icmp slt i64 %874, %829
  br i1 %875, label %832, label %876
876:
  %877 = phi i64 [ %2876, %873 ], [ %856, %853 ], [ %838, %832 ]
  %878 = icmp eq i64 %877, 0
  br i1 %878, label %879, label %1409
879:
  call fastcc void @6(ptr %49, i64 %1, i64 %2876, i64 %804)
  %880 = load i64, ptr %49, align 8
  br label %1409
881:
  %882 = add i64 %258, 8
  %883 = inttoptr i64 %882 to ptr
  %884 = load i64, ptr %883, align 8
  br label %1349
885:
  store i64 0, ptr %52, align 8
  %886 = load i64, ptr %62, align 8
  %887 = lshr i32 %198, 1
  %888 = icmp eq i32 %887, 0
  br i1 %888, label %1244, label %889
889:
  %890 = zext nneg i32 %887 to i64
  %891 = add nuw nsw i64 %195, 8
  %892 = and i64 %248, 3
  %893 = icmp eq i64 %892, 0
  %894 = and i32 %247, 1
  %895 = icmp ne i32 %894, 0
  %896 = and i64 %248, 254
  %897 = icmp samesign ult i64 %896, 14
  %898 = select i1 %895, i1 true, i1 %897
  %899 = insertelement <8 x i32> poison, i32 %247, i64 0
  %900 = shufflevector <8 x i32> %899, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1258
901:
  br i1 %102, label %1227, label %902
902:
  %903 = load i64, ptr %101, align 8
  %904 = icmp eq i64 %1339, %1259
  br i1 %904, label %1223, label %905
905:
  %906 = phi i64 [ %1118, %1156 ], [ %903, %902 ]
  %907 = phi i64 [ %1160, %1156 ], [ %1339, %902 ]
  %908 = phi i64 [ %1159, %1156 ], [ %1259, %902 ]
  %909 = and i64 %907, 1
  %910 = and i64 %909, %908
  %911 = icmp eq i64 %910, 0
  br i1 %911, label %918, label %912
912:
  %913 = shl i64 %907, 32
  %914 = ashr i64 %913, 33
  %915 = shl i64 %908, 32
  %916 = ashr i64 %915, 33
  %917 = sub nsw i64 %914, %916
  br label %1224
918:
  %919 = icmp ne i64 %909, 0
  %920 = and i64 %907, 255
  %921 = icmp eq i64 %920, 10
  %922 = or i1 %919, %921
  %923 = and i64 %907, 2
  %924 = icmp eq i64 %923, 0
  %925 = select i1 %924, i64 4, i64 255
  %926 = and i64 %925, %907
  %927 = select i1 %922, i64 1, i64 %926
  %928 = and i64 %908, 1
  %929 = icmp ne i64 %928, 0
  %930 = and i64 %908, 255
  %931 = icmp eq i64 %930, 10
  %932 = or i1 %929, %931
  %933 = and i64 %908, 2
  %934 = icmp eq i64 %933, 0
  %935 = select i1 %934, i64 4, i64 255
  %936 = and i64 %935, %908
  %937 = select i1 %932, i64 1, i64 %936
  %938 = icmp ne i64 %927, %937
  %939 = icmp eq i64 %927, 1
  %940 = or i1 %939, %938
  br i1 %940, label %941, label %992
941:
  %942 = icmp eq i64 %927, %937
  %943 = icmp eq i64 %927, 14
  %944 = or i1 %943, %942
  %945 = icmp eq i64 %937, 14
  %946 = or i1 %945, %944
  br i1 %946, label %949, label %947
947:
  %948 = or i64 %906, 1
  store i64 %948, ptr %101, align 8
  br label %949
949:
  %950 = phi i64 [ %906, %941 ], [ %948, %947 ]
  br i1 %939, label %956, label %951
951:
  %952 = icmp samesign ult i64 %927, 7
  br i1 %952, label %953, label %956
953:
  %954 = getelementptr inbounds nuw i64, ptr @1, i64 %927
  %955 = load i64, ptr %954, align 8
  br label %956
956:
  %957 = phi i64 [ %955, %953 ], [ 2, %949 ], [ 0, %951 ]
  %958 = icmp eq i64 %937, 1
  br i1 %958, label %1166, label %1161
959:
  br i1 %939, label %965, label %960
960:
  %961 = icmp samesign ult i64 %927, 7
  br i1 %961, label %962, label %965
962:
  %963 = getelementptr inbounds nuw i64, ptr @1, i64 %927
  %964 = load i64, ptr %963, align 8
  br label %965
965:
  %966 = phi i64 [ %964, %962 ], [ 2, %959 ], [ 0, %960 ]
  br i1 %958, label %1174, label %1169
967:
  br i1 %939, label %989, label %992
968:
  %969 = shl i64 %907, 32
  %970 = ashr i64 %969, 33
  br label %990
971:
  %972 = ashr i64 %907, 32
  %973 = icmp eq i64 %972, 0
  br i1 %973, label %974, label %990
974:
  %975 = load i64, ptr %56, align 8
  %976 = add i64 %975, 200
  %977 = inttoptr i64 %976 to ptr
  %978 = load i64, ptr %977, align 8
  %979 = lshr i64 %907, 8
  %980 = xor i64 %979, -1
  %981 = shl nsw i64 %980, 3
  %982 = add i64 %978, %981
  %983 = inttoptr i64 %982 to ptr
  %984 = load i64, ptr %983, align 8
  %985 = add nsw i64 %984, 40
  %986 = inttoptr i64 %985 to ptr
  %987 = load i32, ptr %986, align 4
  %988 = sext i32 %987 to i64
  br label %990
989:
  br i1 %919, label %968, label %971
990:
  %991 = phi i64 [ %970, %968 ], [ %988, %974 ], [ %972, %971 ]
  br i1 %929, label %1177, label %1180
992:
  %993 = phi i64 [ %950, %967 ], [ %906, %918 ]
  br i1 %924, label %996, label %994
994:
  %995 = sub nsw i64 %907, %908
  br label %1224
996:
  %997 = icmp eq i64 %927, 4
  %998 = load i64, ptr %56, align 8
  %999 = shl nsw i64 %907, 1
  br i1 %997, label %1002, label %1000
1000:
  %1001 = shl nsw i64 %908, 1
  br label %1115
1002:
  %1003 = add i64 %998, 4
  %1004 = add i64 %1003, %999
  %1005 = inttoptr i64 %1004 to ptr
  %1006 = load i32, ptr %1005, align 4
  %1007 = shl nsw i64 %908, 1
  %1008 = add i64 %1003, %1007
  %1009 = inttoptr i64 %1008 to ptr
  %1010 = load i32, ptr %1009, align 4
  %1011 = icmp eq i32 %1006, %1010
  br i1 %1011, label %1115, label %1012
1012:
  %1013 = add nsw i64 %998, %999
  %1014 = add i64 %1013, 4
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i32, ptr %1015, align 4
  %1017 = zext i32 %1016 to i64
  %1018 = shl nuw nsw i64 %1017, 1
  %1019 = add nsw i64 %1018, %998
  %1020 = add i64 %1019, 4
  %1021 = inttoptr i64 %1020 to ptr
  %1022 = load i32, ptr %1021, align 4
  %1023 = add nsw i64 %998, %1007
  %1024 = add i64 %1023, 4
  %1025 = inttoptr i64 %1024 to ptr
  %1026 = load i32, ptr %1025, align 4
  %1027 = zext i32 %1026 to i64
  %1028 = shl nuw nsw i64 %1027, 1
  %1029 = add nsw i64 %1028, %998
  %1030 = add i64 %1029, 4
  %1031 = inttoptr i64 %1030 to ptr
  %1032 = load i32, ptr %1031, align 4
  %1033 = icmp eq i32 %1032, 6
  %1034 = icmp eq i32 %1022, 6
  %1035 = and i1 %1034, %1033
  br i1 %1035, label %1115, label %1036
1036:
  %1037 = inttoptr i64 %1029 to ptr
  %1038 = load i32, ptr %1037, align 4
  %1039 = icmp ult i32 %1038, 2
  br i1 %1039, label %1074, label %1040
1040:
  %1041 = and i64 %907, 5
  %1042 = icmp eq i64 %1041, 4
  br i1 %1042, label %1043, label %1057
1043:
  %1044 = inttoptr i64 %1013 to ptr
  %1045 = load i32, ptr %1044, align 4
  %1046 = and i32 %1045, 1
  %1047 = icmp eq i32 %1046, 0
  br i1 %1047, label %1057, label %1048
1048:
  %1049 = xor i32 %1045, %1038
  %1050 = icmp ult i32 %1049, 2
  br i1 %1050, label %1051, label %1074
1051:
  %1052 = add nsw i64 %1029, 8
  %1053 = inttoptr i64 %1052 to ptr
  %1054 = load i32, ptr %1053, align 4
  %1055 = and i32 %1054, 1
  %1056 = icmp eq i32 %1055, 0
  br i1 %1056, label %1112, label %1074
1057:
  %1058 = add nsw i64 %1019, 8
  %1059 = inttoptr i64 %1058 to ptr
  %1060 = load i32, ptr %1059, align 4
  %1061 = zext i32 %1060 to i64
  %1062 = and i32 %1060, 1
  %1063 = icmp ne i32 %1062, 0
  %1064 = and i64 %1061, 255
  %1065 = icmp eq i64 %1064, 10
  %1066 = or i1 %1063, %1065
  br i1 %1066, label %1074, label %1067
1067:
  %1068 = and i32 %1060, 2
  %1069 = icmp eq i32 %1068, 0
  %1070 = select i1 %1069, i64 4, i64 254
  %1071 = and i64 %1070, %1061
  %1072 = icmp ne i64 %1071, 6
  %1073 = or i1 %1072, %1033
  br i1 %1073, label %1074, label %1112
1074:
  %1075 = inttoptr i64 %1019 to ptr
  %1076 = load i32, ptr %1075, align 4
  %1077 = icmp ult i32 %1076, 2
  br i1 %1077, label %1115, label %1078
1078:
  %1079 = and i64 %908, 7
  %1080 = icmp eq i64 %1079, 4
  br i1 %1080, label %1081, label %1095
1081:
  %1082 = inttoptr i64 %1023 to ptr
  %1083 = load i32, ptr %1082, align 4
  %1084 = and i32 %1083, 1
  %1085 = icmp eq i32 %1084, 0
  br i1 %1085, label %1095, label %1086
1086:
  %1087 = xor i32 %1083, %1076
  %1088 = icmp ult i32 %1087, 2
  br i1 %1088, label %1089, label %1115
1089:
  %1090 = add nsw i64 %1019, 8
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load i32, ptr %1091, align 4
  %1093 = and i32 %1092, 1
  %1094 = icmp eq i32 %1093, 0
  br i1 %1094, label %1112, label %1115
1095:
  %1096 = add nsw i64 %1029, 8
  %1097 = inttoptr i64 %1096 to ptr
  %1098 = load i32, ptr %1097, align 4
  %1099 = zext i32 %1098 to i64
  %1100 = and i32 %1098, 1
  %1101 = icmp ne i32 %1100, 0
  %1102 = and i64 %1099, 255
  %1103 = icmp eq i64 %1102, 10
  %1104 = or i1 %1101, %1103
  br i1 %1104, label %1115, label %1105
1105:
  %1106 = and i32 %1098, 2
  %1107 = icmp eq i32 %1106, 0
  %1108 = select i1 %1107, i64 4, i64 254
  %1109 = and i64 %1108, %1099
  %1110 = icmp eq i64 %1109, 6
  br i1 %1110, label %1111, label %1115
1111:
  br i1 %1034, label %1115, label %1112
1112:
  %1113 = or i64 %993, 1
  store i64 %1113, ptr %101, align 8
  %1114 = load i64, ptr %56, align 8
  br label %1115
1115:
  %1116 = phi i64 [ %1001, %1000 ], [ %1007, %1095 ], [ %1007, %1105 ], [ %1007, %1074 ], [ %1007, %1086 ], [ %1007, %1012 ], [ %1007, %1111 ], [ %1007, %1112 ], [ %1007, %1002 ], [ %1007, %1089 ]
  %1117 = phi i64 [ %998, %1000 ], [ %998, %1095 ], [ %998, %1105 ], [ %998, %1074 ], [ %998, %1086 ], [ %998, %1012 ], [ %998, %1111 ], [ %1114, %1112 ], [ %998, %1002 ], [ %998, %1089 ]
  %1118 = phi i64 [ %993, %1000 ], [ %993, %1095 ], [ %993, %1105 ], [ %993, %1074 ], [ %993, %1086 ], [ %993, %1012 ], [ %993, %1111 ], [ %1113, %1112 ], [ %993, %1002 ], [ %993, %1089 ]
  %1119 = phi i1 [ false, %1000 ], [ true, %1095 ], [ true, %1105 ], [ true, %1074 ], [ true, %1086 ], [ true, %1012 ], [ true, %1111 ], [ true, %1112 ], [ false, %1002 ], [ true, %1089 ]
  %1120 = add nsw i64 %1117, %999
  %1121 = inttoptr i64 %1120 to ptr
  %1122 = load i32, ptr %1121, align 4
  %1123 = lshr i32 %1122, 1
  %1124 = zext nneg i32 %1123 to i64
  %1125 = add nsw i64 %1117, %1116
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load i32, ptr %1126, align 4
  %1128 = lshr i32 %1127, 1
  %1129 = icmp eq i32 %1123, %1128
  br i1 %1129, label %1133, label %1130
1130:
  %1131 = zext nneg i32 %1128 to i64
  %1132 = sub nsw i64 %1124, %1131
  br label %1224
1133:
  br i1 %1119, label %1134, label %1142
1134:
  %1135 = add i64 %1120, 4
  %1136 = inttoptr i64 %1135 to ptr
  %1137 = load i32, ptr %1136, align 4
  %1138 = add i64 %1125, 4
  %1139 = inttoptr i64 %1138 to ptr
  %1140 = load i32, ptr %1139, align 4
  %1141 = icmp eq i32 %1137, %1140
  br i1 %1141, label %1223, label %1156
1142:
  %1143 = add nsw i64 %1120, 8
  %1144 = add nsw i64 %1125, 8
  br label %1201
1145:
  %1146 = sub nsw i64 %907, %908
  br label %1224
1147:
  %1148 = shl i64 %1221, 2
  %1149 = add i64 %1148, %1143
  %1150 = inttoptr i64 %1149 to ptr
  %1151 = load i32, ptr %1150, align 4
  %1152 = add i64 %1148, %1144
  %1153 = inttoptr i64 %1152 to ptr
  %1154 = load i32, ptr %1153, align 4
  %1155 = icmp eq i32 %1151, %1154
  br i1 %1155, label %1223, label %1156
1156:
  %1157 = phi i32 [ %1151, %1147 ], [ %1137, %1134 ]
  %1158 = phi i32 [ %1154, %1147 ], [ %1140, %1134 ]
  %1159 = zext i32 %1158 to i64
  %1160 = zext i32 %1157 to i64
  br label %905
1161:
  %1162 = icmp samesign ult i64 %937, 7
  br i1 %1162, label %1163, label %1166
1163:
  %1164 = getelementptr inbounds nuw i64, ptr @1, i64 %937
  %1165 = load i64, ptr %1164, align 8
  br label %1166
1166:
  %1167 = phi i64 [ %1165, %1163 ], [ 2, %956 ], [ 0, %1161 ]
  %1168 = icmp eq i64 %957, %1167
  br i1 %1168, label %967, label %959
1169:
  %1170 = icmp samesign ult i64 %937, 7
  br i1 %1170, label %1171, label %1174
1171:
  %1172 = getelementptr inbounds nuw i64, ptr @0, i64 %937
  %1173 = load i64, ptr %1172, align 8
  br label %1174
1174:
  %1175 = phi i64 [ %1173, %1171 ], [ -2, %965 ], [ 0, %1169 ]
  %1176 = add nsw i64 %1175, %966
  br label %1224
1177:
  %1178 = shl i64 %908, 32
  %1179 = ashr i64 %1178, 33
  br label %1198
1180:
  %1181 = ashr i64 %908, 32
  %1182 = icmp eq i64 %1181, 0
  br i1 %1182, label %1183, label %1198
1183:
  %1184 = load i64, ptr %56, align 8
  %1185 = add i64 %1184, 200
  %1186 = inttoptr i64 %1185 to ptr
  %1187 = load i64, ptr %1186, align 8
  %1188 = lshr i64 %908, 8
  %1189 = xor i64 %1188, -1
  %1190 = shl nsw i64 %1189, 3
  %1191 = add i64 %1187, %1190
  %1192 = inttoptr i64 %1191 to ptr
  %1193 = load i64, ptr %1192, align 8
  %1194 = add nsw i64 %1193, 40
  %1195 = inttoptr i64 %1194 to ptr
  %1196 = load i32, ptr %1195, align 4
  %1197 = sext i32 %1196 to i64
  br label %1198
1198:
  %1199 = phi i64 [ %1179, %1177 ], [ %1197, %1183 ], [ %1181, %1180 ]
  %1200 = sub nsw i64 %991, %1199
  br label %1224
1201:
  %1202 = phi i64 [ 0, %1142 ], [ %1218, %1217 ]
  %1203 = shl nsw i64 %1202, 2
  %1204 = add nsw i64 %1203, %1143
  %1205 = add nsw i64 %1203, %1144
  %1206 = inttoptr i64 %1204 to ptr
  %1207 = load <8 x i32>, ptr %1206, align 4
  %1208 = inttoptr i64 %1205 to ptr
  %1209 = load <8 x i32>, ptr %1208, align 4
  %1210 = icmp ne <8 x i32> %1207, %1209
  %1211 = bitcast <8 x i1> %1210 to i8
  %1212 = icmp eq i8 %1211, 0
  br i1 %1212, label %1217, label %1213
1213:
  %1214 = tail call i8 @llvm.cttz.i8(i8 %1211, i1 true)
  %1215 = zext nneg i8 %1214 to i64
  %1216 = or disjoint i64 %1202, %1215
  br label %1220
1217:
  %1218 = add nuw nsw i64 %1202, 8
  %1219 = icmp samesign ult i64 %1218, %1124
  br i1 %1219, label %1201, label %1220
1220:
  %1221 = phi i64 [ %1216, %1213 ], [ %1218, %1217 ]
  %1222 = icmp slt i64 %1221, %1124
  br i1 %1222, label %1147, label %1145
1223:
  store i64 %903, ptr %101, align 8
  br label %1230
1224:
  %1225 = phi i64 [ %917, %912 ], [ %1176, %1174 ], [ %1200, %1198 ], [ %995, %994 ], [ %1132, %1130 ], [ %1146, %1145 ]
  store i64 %903, ptr %101, align 8
  %1226 = icmp sgt i64 %1225, -1
  br i1 %1226, label %1230, label %1229
1227:
  %1228 = icmp slt i64 %1339, %1259
  br i1 %1228, label %1229, label %1230
1229:
  store i64 %886, ptr %62, align 8
  br label %1230
1230:
  %1231 = phi i64 [ %1339, %1229 ], [ %1259, %1227 ], [ %1259, %1224 ], [ %1259, %1223 ]
  %1232 = icmp eq i64 %1339, %1231
  br i1 %1232, label %1233, label %1237
1233:
  %1234 = load i64, ptr %62, align 8
  %1235 = inttoptr i64 %1234 to ptr
  store i32 %1267, ptr %1235, align 4
  %1236 = add nsw i64 %1234, 4
  store i64 %1236, ptr %62, align 8
  br label %1237
1237:
  %1238 = icmp eq i64 %1261, %890
  br i1 %1238, label %1239, label %1258
1239:
  %1240 = load i64, ptr %62, align 8
  %1241 = load i64, ptr %56, align 8
  %1242 = add nsw i64 %1241, %195
  %1243 = inttoptr i64 %1242 to ptr
  br label %1244
1244:
  %1245 = phi ptr [ %1243, %1239 ], [ %197, %885 ]
  %1246 = phi i64 [ %1240, %1239 ], [ %886, %885 ]
  %1247 = phi i64 [ %1231, %1239 ], [ 0, %885 ]
  %1248 = sub nsw i64 %1246, %886
  %1249 = load i32, ptr %1245, align 4
  %1250 = lshr i32 %1249, 1
  %1251 = zext nneg i32 %1250 to i64
  %1252 = shl nuw nsw i64 %1251, 2
  %1253 = icmp eq i64 %1248, %1252
  br i1 %1253, label %1254, label %1255
1254:
  store i64 %886, ptr %62, align 8
  br label %1341
1255:
  store i64 0, ptr %52, align 8
  call fastcc void @7(ptr %52, i64 %1, i64 %886, i64 0)
  %1256 = load i64, ptr %52, align 8
  %1257 = shl i64 %1256, 32
  br label %1341
1258:
  %1259 = phi i64 [ 0, %889 ], [ %1231, %1237 ]
  %1260 = phi i64 [ 0, %889 ], [ %1261, %1237 ]
  %1261 = add nuw nsw i64 %1260, 1
  %1262 = load i64, ptr %56, align 8
  %1263 = shl i64 %1260, 2
  %1264 = add nuw nsw i64 %891, %1263
  %1265 = add i64 %1264, %1262
  %1266 = inttoptr i64 %1265 to ptr
  %1267 = load i32, ptr %1266, align 4
  %1268 = zext i32 %1267 to i64
  store i64 0, ptr %51, align 8
  %1269 = add i64 %1262, 376
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i64, ptr %1270, align 8
  %1272 = icmp eq i64 %1271, %1268
  br i1 %1272, label %1338, label %1273
1273:
  br i1 %893, label %1296, label %1274
1274:
  br i1 %898, label %1338, label %1275
1275:
  %1276 = shl nuw nsw i64 %1268, 1
  %1277 = add nsw i64 %1276, %1262
  %1278 = add i64 %1277, 4
  %1279 = inttoptr i64 %1278 to ptr
  %1280 = load i32, ptr %1279, align 4
  %1281 = zext i32 %1280 to i64
  %1282 = shl nuw nsw i64 %1281, 1
  %1283 = add nsw i64 %1282, %1262
  %1284 = add nsw i64 %1283, 8
  %1285 = inttoptr i64 %1283 to ptr
  %1286 = load i32, ptr %1285, align 4
  %1287 = lshr i32 %1286, 1
  %1288 = zext nneg i32 %1287 to i64
  br label %1314
1289:
  %1290 = add nsw i64 %1277, 8
  %1291 = shl i64 %1331, 2
  %1292 = add i64 %1290, %1291
  %1293 = inttoptr i64 %1292 to ptr
  %1294 = load i32, ptr %1293, align 4
  %1295 = zext i32 %1294 to i64
  br label %1333
1296:
  %1297 = xor i64 %1268, -2960836687051489901
  %1298 = zext i64 %1297 to i128
  %1299 = mul nuw i128 %1298, %251
  %1300 = lshr i128 %1299, 64
  %1301 = xor i128 %1300, %1299
  %1302 = trunc i128 %1301 to i64
  %1303 = and i64 %1302, 262128
  %1304 = add nsw i64 %99, %1303
  %1305 = inttoptr i64 %1304 to ptr
  %1306 = load i64, ptr %1305, align 8
  %1307 = shl nuw i64 %1268, 32
  %1308 = or disjoint i64 %1307, %248
  %1309 = icmp eq i64 %1306, %1308
  br i1 %1309, label %1310, label %1336
1310:
  %1311 = add i64 %1304, 8
  %1312 = inttoptr i64 %1311 to ptr
  %1313 = load i64, ptr %1312, align 8
  br label %1333
1314:
  %1315 = phi i64 [ 0, %1275 ], [ %1328, %1327 ]
  %1316 = shl nsw i64 %1315, 2
  %1317 = add nsw i64 %1284, %1316
  %1318 = inttoptr i64 %1317 to ptr
  %1319 = load <8 x i32>, ptr %1318, align 4
  %1320 = icmp eq <8 x i32> %1319, %900
  %1321 = bitcast <8 x i1> %1320 to i8
  %1322 = icmp eq i8 %1321, 0
  br i1 %1322, label %1327, label %1323
1323:
  %1324 = tail call i8 @llvm.cttz.i8(i8 %1321, i1 true)
  %1325 = zext nneg i8 %1324 to i64
  %1326 = or disjoint i64 %1315, %1325
  br label %1330
1327:
  %1328 = add nuw nsw i64 %1315, 8
  %1329 = icmp samesign ult i64 %1328, %1288
  br i1 %1329, label %1314, label %1330
1330:
  %1331 = phi i64 [ %1326, %1323 ], [ %1328, %1327 ]
  %1332 = icmp slt i64 %1331, %1288
  br i1 %1332, label %1289, label %1333
1333:
  %1334 = phi i64 [ %248, %1330 ], [ %1313, %1310 ], [ %1295, %1289 ]
  %1335 = icmp eq i64 %1334, 0
  br i1 %1335, label %1336, label %1338
1336:
  call fastcc void @6(ptr %51, i64 %1, i64 %248, i64 %1268)
  %1337 = load i64, ptr %51, align 8
  br label %1338
1338:
  %1339 = phi i64 [ %248, %1258 ], [ %1334, %1333 ], [ %1337, %1336 ], [ %248, %1274 ]
  %1340 = icmp eq i64 %1260, 0
  br i1 %1340, label %1229, label %901
1341:
  %1342 = phi i64 [ %1257, %1255 ], [ %261, %1254 ]
  %1343 = load i64, ptr %101, align 8
  %1344 = icmp eq i64 %1343, 0
  br i1 %1344, label %1345, label %5474
1345:
  %1346 = or i64 %1342, %1247
  store i64 %262, ptr %259, align 8
  %1347 = add i64 %258, 8
  %1348 = inttoptr i64 %1347 to ptr
  store i64 %1346, ptr %1348, align 8
  br label %1349
1349:
  %1350 = phi i64 [ %1346, %1345 ], [ %884, %881 ]
  %1351 = load i64, ptr %101, align 8
  %1352 = icmp eq i64 %1351, 0
  br i1 %1352, label %264, label %5474
1353:
  %1354 = shl nuw nsw i64 %275, 2
  %1355 = add nsw i64 %1354, %268
  store i64 %1355, ptr %62, align 8
  %1356 = load i64, ptr %56, align 8
  %1357 = add nsw i64 %1356, %221
  %1358 = inttoptr i64 %1357 to ptr
  %1359 = load i32, ptr %1358, align 4
  %1360 = lshr i32 %1359, 1
  %1361 = icmp eq i32 %1360, 0
  br i1 %1361, label %799, label %1362
1362:
  %1363 = zext nneg i32 %1360 to i64
  %1364 = add nuw nsw i64 %267, 8
  %1365 = add i64 %265, %1364
  %1366 = add nuw nsw i64 %221, 8
  br label %1379
1367:
  %1368 = phi i64 [ %1370, %1367 ], [ %278, %264 ]
  %1369 = phi i64 [ %1371, %1367 ], [ 0, %264 ]
  %1370 = add nsw i64 %1368, -1
  %1371 = add nuw nsw i64 %1369, 8
  %1372 = shl nsw i64 %1369, 2
  %1373 = add nsw i64 %276, %1372
  %1374 = add nsw i64 %1372, %268
  %1375 = inttoptr i64 %1373 to ptr
  %1376 = load <8 x i32>, ptr %1375, align 4
  %1377 = inttoptr i64 %1374 to ptr
  store <8 x i32> %1376, ptr %1377, align 4
  %1378 = icmp samesign ugt i64 %1368, 1
  br i1 %1378, label %1367, label %1353
1379:
  %1380 = phi i64 [ %275, %1362 ], [ %281, %280 ]
  %1381 = phi i64 [ 0, %1362 ], [ %1382, %280 ]
  %1382 = add nuw nsw i64 %1381, 1
  %1383 = shl i64 %1381, 2
  %1384 = icmp eq i64 %1380, 1
  br i1 %1384, label %796, label %283
1385:
  %1386 = phi i64 [ 0, %285 ], [ %794, %786 ]
  %1387 = phi i64 [ 0, %285 ], [ %787, %786 ]
  %1388 = phi i64 [ 0, %285 ], [ %1389, %786 ]
  %1389 = add nuw nsw i64 %1388, 1
  %1390 = shl i64 %1388, 2
  %1391 = add i64 %1390, %268
  %1392 = inttoptr i64 %1391 to ptr
  %1393 = load i32, ptr %1392, align 4
  %1394 = zext i32 %1393 to i64
  %1395 = load i32, ptr %287, align 4
  %1396 = load i64, ptr %56, align 8
  %1397 = shl nuw nsw i64 %1394, 1
  %1398 = add nsw i64 %1396, %1397
  %1399 = add nsw i64 %1398, 8
  %1400 = inttoptr i64 %1398 to ptr
  %1401 = load i32, ptr %1400, align 4
  %1402 = lshr i32 %1401, 1
  %1403 = zext nneg i32 %1402 to i64
  %1404 = insertelement <8 x i32> poison, i32 %1395, i64 0
  %1405 = shufflevector <8 x i32> %1404, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %363
1406:
  %1407 = phi i64 [ %358, %349 ], [ %453, %452 ], [ %456, %455 ], [ %358, %385 ]
  %1408 = icmp eq i64 %1388, 0
  br i1 %1408, label %785, label %457
1409:
  %1410 = phi i64 [ %2876, %799 ], [ %877, %876 ], [ %880, %879 ], [ %2876, %810 ]
  %1411 = shl nsw i64 %801, 2
  %1412 = add nsw i64 %1411, %268
  store i64 %1412, ptr %62, align 8
  store i64 0, ptr %53, align 8
  call fastcc void @7(ptr %53, i64 %1, i64 %268, i64 0)
  %1413 = load i64, ptr %53, align 8
  %1414 = shl i64 %1413, 32
  %1415 = or i64 %1414, %1410
  br label %2851
1416:
  br i1 %163, label %1417, label %2314
1417:
  %1418 = shl nuw nsw i64 %2876, 1
  %1419 = add nsw i64 %194, %1418
  %1420 = inttoptr i64 %1419 to ptr
  %1421 = load i32, ptr %1420, align 4
  %1422 = icmp ult i32 %1421, 10
  br i1 %1422, label %2314, label %1426
1423:
  %1424 = and i32 %1421, 1
  %1425 = icmp eq i32 %1424, 0
  br i1 %1425, label %1429, label %2314
1426:
  br i1 %219, label %1423, label %1427
1427:
  %1428 = icmp eq i64 %218, 0
  br i1 %1428, label %1437, label %1429
1429:
  %1430 = add i64 %1419, 4
  %1431 = inttoptr i64 %1430 to ptr
  %1432 = load i32, ptr %1431, align 4
  %1433 = zext i32 %1432 to i64
  %1434 = shl nuw nsw i64 %1433, 1
  %1435 = add nsw i64 %1434, %194
  %1436 = inttoptr i64 %1435 to ptr
  br label %1437
1437:
  %1438 = phi ptr [ %1420, %1427 ], [ %1436, %1429 ]
  %1439 = phi i64 [ %1418, %1427 ], [ %1434, %1429 ]
  store i64 0, ptr %48, align 8
  %1440 = load i64, ptr %62, align 8
  %1441 = load i32, ptr %1438, align 4
  %1442 = lshr i32 %1441, 1
  %1443 = icmp eq i32 %1442, 0
  br i1 %1443, label %1819, label %1444
1444:
  %1445 = zext nneg i32 %1442 to i64
  %1446 = add nuw nsw i64 %1439, 8
  %1447 = xor i64 %2881, -2960836687051489901
  %1448 = zext i64 %1447 to i128
  %1449 = shl nuw i64 %2881, 32
  %1450 = add nuw nsw i64 %195, 8
  br label %1451
1451:
  %1452 = phi i64 [ 0, %1444 ], [ %1817, %1816 ]
  %1453 = phi i64 [ 0, %1444 ], [ %1454, %1816 ]
  %1454 = add nuw nsw i64 %1453, 1
  %1455 = load i64, ptr %56, align 8
  %1456 = shl i64 %1453, 2
  %1457 = add nuw nsw i64 %1446, %1456
  %1458 = add i64 %1457, %1455
  %1459 = inttoptr i64 %1458 to ptr
  %1460 = load i32, ptr %1459, align 4
  %1461 = zext i32 %1460 to i64
  %1462 = xor i64 %1461, -7046029254386353131
  %1463 = zext i64 %1462 to i128
  %1464 = mul nuw i128 %1463, %1448
  %1465 = lshr i128 %1464, 64
  %1466 = xor i128 %1465, %1464
  %1467 = trunc i128 %1466 to i64
  %1468 = and i64 %1467, 524272
  %1469 = add nsw i64 %1468, %98
  %1470 = inttoptr i64 %1469 to ptr
  %1471 = load i64, ptr %1470, align 8
  %1472 = or disjoint i64 %1449, %1461
  %1473 = icmp eq i64 %1471, %1472
  br i1 %1473, label %1825, label %1829
1474:
  br i1 %102, label %1794, label %1475
1475:
  %1476 = load i64, ptr %101, align 8
  %1477 = icmp eq i64 %2297, %1452
  br i1 %1477, label %1790, label %1478
1478:
  %1479 = phi i64 [ %1688, %1726 ], [ %1476, %1475 ]
  %1480 = phi i64 [ %1730, %1726 ], [ %2297, %1475 ]
  %1481 = phi i64 [ %1729, %1726 ], [ %1452, %1475 ]
  %1482 = and i64 %1480, 1
  %1483 = and i64 %1482, %1481
  %1484 = icmp eq i64 %1483, 0
  br i1 %1484, label %1491, label %1485
1485:
  %1486 = shl nuw i64 %1480, 32
  %1487 = ashr i64 %1486, 33
  %1488 = shl nuw i64 %1481, 32
  %1489 = ashr i64 %1488, 33
  %1490 = sub nsw i64 %1487, %1489
  br label %1791
1491:
  %1492 = icmp ne i64 %1482, 0
  %1493 = and i64 %1480, 255
  %1494 = icmp eq i64 %1493, 10
  %1495 = or i1 %1492, %1494
  %1496 = and i64 %1480, 2
  %1497 = icmp eq i64 %1496, 0
  %1498 = select i1 %1497, i64 4, i64 255
  %1499 = and i64 %1498, %1480
  %1500 = select i1 %1495, i64 1, i64 %1499
  %1501 = and i64 %1481, 1
  %1502 = icmp ne i64 %1501, 0
  %1503 = and i64 %1481, 255
  %1504 = icmp eq i64 %1503, 10
  %1505 = or i1 %1502, %1504
  %1506 = and i64 %1481, 2
  %1507 = icmp eq i64 %1506, 0
  %1508 = select i1 %1507, i64 4, i64 255
  %1509 = and i64 %1508, %1481
  %1510 = select i1 %1505, i64 1, i64 %1509
  %1511 = icmp ne i64 %1500, %1510
  %1512 = icmp eq i64 %1500, 1
  %1513 = or i1 %1512, %1511
  br i1 %1513, label %1514, label %1562
1514:
  %1515 = icmp eq i64 %1500, %1510
  %1516 = icmp eq i64 %1500, 14
  %1517 = or i1 %1516, %1515
  %1518 = icmp eq i64 %1510, 14
  %1519 = or i1 %1518, %1517
  br i1 %1519, label %1522, label %1520
1520:
  %1521 = or i64 %1479, 1
  store i64 %1521, ptr %101, align 8
  br label %1522
1522:
  %1523 = phi i64 [ %1479, %1514 ], [ %1521, %1520 ]
  br i1 %1512, label %1529, label %1524
1524:
  %1525 = icmp samesign ult i64 %1500, 7
  br i1 %1525, label %1526, label %1529
1526:
  %1527 = getelementptr inbounds nuw i64, ptr @1, i64 %1500
  %1528 = load i64, ptr %1527, align 8
  br label %1529
1529:
  %1530 = phi i64 [ %1528, %1526 ], [ 2, %1522 ], [ 0, %1524 ]
  %1531 = icmp eq i64 %1510, 1
  br i1 %1531, label %1736, label %1731
1532:
  br i1 %1512, label %1538, label %1533
1533:
  %1534 = icmp samesign ult i64 %1500, 7
  br i1 %1534, label %1535, label %1538
1535:
  %1536 = getelementptr inbounds nuw i64, ptr @1, i64 %1500
  %1537 = load i64, ptr %1536, align 8
  br label %1538
1538:
  %1539 = phi i64 [ %1537, %1535 ], [ 2, %1532 ], [ 0, %1533 ]
  br i1 %1531, label %1744, label %1739
1540:
  br i1 %1512, label %1559, label %1562
1541:
  %1542 = shl nuw i64 %1480, 32
  %1543 = ashr i64 %1542, 33
  br label %1560
1544:
  %1545 = load i64, ptr %56, align 8
  %1546 = add i64 %1545, 200
  %1547 = inttoptr i64 %1546 to ptr
  %1548 = load i64, ptr %1547, align 8
  %1549 = lshr i64 %1480, 8
  %1550 = xor i64 %1549, -1
  %1551 = shl nsw i64 %1550, 3
  %1552 = add i64 %1548, %1551
  %1553 = inttoptr i64 %1552 to ptr
  %1554 = load i64, ptr %1553, align 8
  %1555 = add nsw i64 %1554, 40
  %1556 = inttoptr i64 %1555 to ptr
  %1557 = load i32, ptr %1556, align 4
  %1558 = sext i32 %1557 to i64
  br label %1560
1559:
  br i1 %1492, label %1541, label %1544
1560:
  %1561 = phi i64 [ %1543, %1541 ], [ %1558, %1544 ]
  br i1 %1502, label %1747, label %1750
1562:
  %1563 = phi i64 [ %1523, %1540 ], [ %1479, %1491 ]
  br i1 %1497, label %1566, label %1564
1564:
  %1565 = sub nsw i64 %1480, %1481
  br label %1791
1566:
  %1567 = icmp eq i64 %1500, 4
  %1568 = load i64, ptr %56, align 8
  %1569 = shl nuw nsw i64 %1480, 1
  br i1 %1567, label %1572, label %1570
1570:
  %1571 = shl nuw nsw i64 %1481, 1
  br label %1685
1572:
  %1573 = add i64 %1568, 4
  %1574 = add i64 %1573, %1569
  %1575 = inttoptr i64 %1574 to ptr
  %1576 = load i32, ptr %1575, align 4
  %1577 = shl nuw nsw i64 %1481, 1
  %1578 = add i64 %1573, %1577
  %1579 = inttoptr i64 %1578 to ptr
  %1580 = load i32, ptr %1579, align 4
  %1581 = icmp eq i32 %1576, %1580
  br i1 %1581, label %1685, label %1582
1582:
  %1583 = add nsw i64 %1568, %1569
  %1584 = add i64 %1583, 4
  %1585 = inttoptr i64 %1584 to ptr
  %1586 = load i32, ptr %1585, align 4
  %1587 = zext i32 %1586 to i64
  %1588 = shl nuw nsw i64 %1587, 1
  %1589 = add nsw i64 %1588, %1568
  %1590 = add i64 %1589, 4
  %1591 = inttoptr i64 %1590 to ptr
  %1592 = load i32, ptr %1591, align 4
  %1593 = add nsw i64 %1568, %1577
  %1594 = add i64 %1593, 4
  %1595 = inttoptr i64 %1594 to ptr
  %1596 = load i32, ptr %1595, align 4
  %1597 = zext i32 %1596 to i64
  %1598 = shl nuw nsw i64 %1597, 1
  %1599 = add nsw i64 %1598, %1568
  %1600 = add i64 %1599, 4
  %1601 = inttoptr i64 %1600 to ptr
  %1602 = load i32, ptr %1601, align 4
  %1603 = icmp eq i32 %1602, 6
  %1604 = icmp eq i32 %1592, 6
  %1605 = and i1 %1604, %1603
  br i1 %1605, label %1685, label %1606
1606:
  %1607 = inttoptr i64 %1599 to ptr
  %1608 = load i32, ptr %1607, align 4
  %1609 = icmp ult i32 %1608, 2
  br i1 %1609, label %1644, label %1610
1610:
  %1611 = and i64 %1480, 5
  %1612 = icmp eq i64 %1611, 4
  br i1 %1612, label %1613, label %1627
1613:
  %1614 = inttoptr i64 %1583 to ptr
  %1615 = load i32, ptr %1614, align 4
  %1616 = and i32 %1615, 1
  %1617 = icmp eq i32 %1616, 0
  br i1 %1617, label %1627, label %1618
1618:
  %1619 = xor i32 %1615, %1608
  %1620 = icmp ult i32 %1619, 2
  br i1 %1620, label %1621, label %1644
1621:
  %1622 = add nsw i64 %1599, 8
  %1623 = inttoptr i64 %1622 to ptr
  %1624 = load i32, ptr %1623, align 4
  %1625 = and i32 %1624, 1
  %1626 = icmp eq i32 %1625, 0
  br i1 %1626, label %1682, label %1644
1627:
  %1628 = add nsw i64 %1589, 8
  %1629 = inttoptr i64 %1628 to ptr
  %1630 = load i32, ptr %1629, align 4
  %1631 = zext i32 %1630 to i64
  %1632 = and i32 %1630, 1
  %1633 = icmp ne i32 %1632, 0
  %1634 = and i64 %1631, 255
  %1635 = icmp eq i64 %1634, 10
  %1636 = or i1 %1633, %1635
  br i1 %1636, label %1644, label %1637
1637:
  %1638 = and i32 %1630, 2
  %1639 = icmp eq i32 %1638, 0
  %1640 = select i1 %1639, i64 4, i64 254
  %1641 = and i64 %1640, %1631
  %1642 = icmp ne i64 %1641, 6
  %1643 = or i1 %1642, %1603
  br i1 %1643, label %1644, label %1682
1644:
  %1645 = inttoptr i64 %1589 to ptr
  %1646 = load i32, ptr %1645, align 4
  %1647 = icmp ult i32 %1646, 2
  br i1 %1647, label %1685, label %1648
1648:
  %1649 = and i64 %1481, 7
  %1650 = icmp eq i64 %1649, 4
  br i1 %1650, label %1651, label %1665
1651:
  %1652 = inttoptr i64 %1593 to ptr
  %1653 = load i32, ptr %1652, align 4
  %1654 = and i32 %1653, 1
  %1655 = icmp eq i32 %1654, 0
  br i1 %1655, label %1665, label %1656
1656:
  %1657 = xor i32 %1653, %1646
  %1658 = icmp ult i32 %1657, 2
  br i1 %1658, label %1659, label %1685
1659:
  %1660 = add nsw i64 %1589, 8
  %1661 = inttoptr i64 %1660 to ptr
  %1662 = load i32, ptr %1661, align 4
  %1663 = and i32 %1662, 1
  %1664 = icmp eq i32 %1663, 0
  br i1 %1664, label %1682, label %1685
1665:
  %1666 = add nsw i64 %1599, 8
  %1667 = inttoptr i64 %1666 to ptr
  %1668 = load i32, ptr %1667, align 4
  %1669 = zext i32 %1668 to i64
  %1670 = and i32 %1668, 1
  %1671 = icmp ne i32 %1670, 0
  %1672 = and i64 %1669, 255
  %1673 = icmp eq i64 %1672, 10
  %1674 = or i1 %1671, %1673
  br i1 %1674, label %1685, label %1675
1675:
  %1676 = and i32 %1668, 2
  %1677 = icmp eq i32 %1676, 0
  %1678 = select i1 %1677, i64 4, i64 254
  %1679 = and i64 %1678, %1669
  %1680 = icmp eq i64 %1679, 6
  br i1 %1680, label %1681, label %1685
1681:
  br i1 %1604, label %1685, label %1682
1682:
  %1683 = or i64 %1563, 1
  store i64 %1683, ptr %101, align 8
  %1684 = load i64, ptr %56, align 8
  br label %1685
1685:
  %1686 = phi i64 [ %1571, %1570 ], [ %1577, %1665 ], [ %1577, %1675 ], [ %1577, %1644 ], [ %1577, %1656 ], [ %1577, %1582 ], [ %1577, %1681 ], [ %1577, %1682 ], [ %1577, %1572 ], [ %1577, %1659 ]
  %1687 = phi i64 [ %1568, %1570 ], [ %1568, %1665 ], [ %1568, %1675 ], [ %1568, %1644 ], [ %1568, %1656 ], [ %1568, %1582 ], [ %1568, %1681 ], [ %1684, %1682 ], [ %1568, %1572 ], [ %1568, %1659 ]
  %1688 = phi i64 [ %1563, %1570 ], [ %1563, %1665 ], [ %1563, %1675 ], [ %1563, %1644 ], [ %1563, %1656 ], [ %1563, %1582 ], [ %1563, %1681 ], [ %1683, %1682 ], [ %1563, %1572 ], [ %1563, %1659 ]
  %1689 = phi i1 [ false, %1570 ], [ true, %1665 ], [ true, %1675 ], [ true, %1644 ], [ true, %1656 ], [ true, %1582 ], [ true, %1681 ], [ true, %1682 ], [ false, %1572 ], [ true, %1659 ]
  %1690 = add nsw i64 %1687, %1569
  %1691 = inttoptr i64 %1690 to ptr
  %1692 = load i32, ptr %1691, align 4
  %1693 = lshr i32 %1692, 1
  %1694 = zext nneg i32 %1693 to i64
  %1695 = add nsw i64 %1687, %1686
  %1696 = inttoptr i64 %1695 to ptr
  %1697 = load i32, ptr %1696, align 4
  %1698 = lshr i32 %1697, 1
  %1699 = icmp eq i32 %1693, %1698
  br i1 %1699, label %1703, label %1700
1700:
  %1701 = zext nneg i32 %1698 to i64
  %1702 = sub nsw i64 %1694, %1701
  br label %1791
1703:
  br i1 %1689, label %1704, label %1712
1704:
  %1705 = add i64 %1690, 4
  %1706 = inttoptr i64 %1705 to ptr
  %1707 = load i32, ptr %1706, align 4
  %1708 = add i64 %1695, 4
  %1709 = inttoptr i64 %1708 to ptr
  %1710 = load i32, ptr %1709, align 4
  %1711 = icmp eq i32 %1707, %1710
  br i1 %1711, label %1790, label %1726
1712:
  %1713 = add nsw i64 %1690, 8
  %1714 = add nsw i64 %1695, 8
  br label %1768
1715:
  %1716 = sub nsw i64 %1480, %1481
  br label %1791
1717:
  %1718 = shl i64 %1788, 2
  %1719 = add i64 %1718, %1713
  %1720 = inttoptr i64 %1719 to ptr
  %1721 = load i32, ptr %1720, align 4
  %1722 = add i64 %1718, %1714
  %1723 = inttoptr i64 %1722 to ptr
  %1724 = load i32, ptr %1723, align 4
  %1725 = icmp eq i32 %1721, %1724
  br i1 %1725, label %1790, label %1726
1726:
  %1727 = phi i32 [ %1721, %1717 ], [ %1707, %1704 ]
  %1728 = phi i32 [ %1724, %1717 ], [ %1710, %1704 ]
  %1729 = zext i32 %1728 to i64
  %1730 = zext i32 %1727 to i64
  br label %1478
1731:
  %1732 = icmp samesign ult i64 %1510, 7
  br i1 %1732, label %1733, label %1736
1733:
  %1734 = getelementptr inbounds nuw i64, ptr @1, i64 %1510
  %1735 = load i64, ptr %1734, align 8
  br label %1736
1736:
  %1737 = phi i64 [ %1735, %1733 ], [ 2, %1529 ], [ 0, %1731 ]
  %1738 = icmp eq i64 %1530, %1737
  br i1 %1738, label %1540, label %1532
1739:
  %1740 = icmp samesign ult i64 %1510, 7
  br i1 %1740, label %1741, label %1744
1741:
  %1742 = getelementptr inbounds nuw i64, ptr @0, i64 %1510
  %1743 = load i64, ptr %1742, align 8
  br label %1744
1744:
  %1745 = phi i64 [ %1743, %1741 ], [ -2, %1538 ], [ 0, %1739 ]
  %1746 = add nsw i64 %1745, %1539
  br label %1791
1747:
  %1748 = shl nuw i64 %1481, 32
  %1749 = ashr i64 %1748, 33
  br label %1765
1750:
  %1751 = load i64, ptr %56, align 8
  %1752 = add i64 %1751, 200
  %1753 = inttoptr i64 %1752 to ptr
  %1754 = load i64, ptr %1753, align 8
  %1755 = lshr i64 %1481, 8
  %1756 = xor i64 %1755, -1
  %1757 = shl nsw i64 %1756, 3
  %1758 = add i64 %1754, %1757
  %1759 = inttoptr i64 %1758 to ptr
  %1760 = load i64, ptr %1759, align 8
  %1761 = add nsw i64 %1760, 40
  %1762 = inttoptr i64 %1761 to ptr
  %1763 = load i32, ptr %1762, align 4
  %1764 = sext i32 %1763 to i64
  br label %1765
1765:
  %1766 = phi i64 [ %1749, %1747 ], [ %1764, %1750 ]
  %1767 = sub nsw i64 %1561, %1766
  br label %1791
1768:
  %1769 = phi i64 [ 0, %1712 ], [ %1785, %1784 ]
  %1770 = shl nsw i64 %1769, 2
  %1771 = add nsw i64 %1770, %1713
  %1772 = add nsw i64 %1770, %1714
  %1773 = inttoptr i64 %1771 to ptr
  %1774 = load <8 x i32>, ptr %1773, align 4
  %1775 = inttoptr i64 %1772 to ptr
  %1776 = load <8 x i32>, ptr %1775, align 4
  %1777 = icmp ne <8 x i32> %1774, %1776
  %1778 = bitcast <8 x i1> %1777 to i8
  %1779 = icmp eq i8 %1778, 0
  br i1 %1779, label %1784, label %1780
1780:
  %1781 = tail call i8 @llvm.cttz.i8(i8 %1778, i1 true)
  %1782 = zext nneg i8 %1781 to i64
  %1783 = or disjoint i64 %1769, %1782
  br label %1787
1784:
  %1785 = add nuw nsw i64 %1769, 8
  %1786 = icmp samesign ult i64 %1785, %1694
  br i1 %1786, label %1768, label %1787
1787:
  %1788 = phi i64 [ %1783, %1780 ], [ %1785, %1784 ]
  %1789 = icmp slt i64 %1788, %1694
  br i1 %1789, label %1717, label %1715
1790:
  store i64 %1476, ptr %101, align 8
  br label %1797
1791:
  %1792 = phi i64 [ %1490, %1485 ], [ %1746, %1744 ], [ %1767, %1765 ], [ %1565, %1564 ], [ %1702, %1700 ], [ %1716, %1715 ]
  store i64 %1476, ptr %101, align 8
  %1793 = icmp sgt i64 %1792, -1
  br i1 %1793, label %1797, label %1796
1794:
  %1795 = icmp samesign ult i64 %2297, %1452
  br i1 %1795, label %1796, label %1797
1796:
  store i64 %1440, ptr %62, align 8
  br label %1801
1797:
  %1798 = icmp eq i64 %2297, %1452
  br i1 %1798, label %1799, label %1816
1799:
  %1800 = load i64, ptr %62, align 8
  br label %1801
1801:
  %1802 = phi i64 [ %1440, %1796 ], [ %1800, %1799 ]
  %1803 = phi i64 [ %2297, %1796 ], [ %1452, %1799 ]
  %1804 = load i64, ptr %56, align 8
  %1805 = lshr i64 %2296, 31
  %1806 = and i64 %1805, 8589934590
  %1807 = add nsw i64 %1804, %1806
  %1808 = add nsw i64 %1807, 8
  %1809 = inttoptr i64 %1807 to ptr
  %1810 = load i32, ptr %1809, align 4
  %1811 = lshr i32 %1810, 1
  %1812 = zext nneg i32 %1811 to i64
  %1813 = add nuw nsw i64 %1812, 7
  %1814 = lshr i64 %1813, 3
  %1815 = icmp eq i64 %1814, 0
  br i1 %1815, label %2299, label %2302
1816:
  %1817 = phi i64 [ %1803, %2299 ], [ %1452, %1797 ]
  %1818 = icmp eq i64 %1454, %1445
  br i1 %1818, label %1819, label %1451
1819:
  store i64 0, ptr %48, align 8
  call fastcc void @8(ptr %48, i64 %1, i64 %1440, i64 1)
  %1820 = load i64, ptr %48, align 8
  %1821 = load i64, ptr %56, align 8
  %1822 = shl nsw i64 %1820, 1
  %1823 = add nsw i64 %1821, %1822
  %1824 = inttoptr i64 %1823 to ptr
  br label %2314
1825:
  %1826 = add i64 %1469, 8
  %1827 = inttoptr i64 %1826 to ptr
  %1828 = load i64, ptr %1827, align 8
  br label %2295
1829:
  store i64 0, ptr %47, align 8
  %1830 = load i64, ptr %62, align 8
  %1831 = add nsw i64 %1455, %195
  %1832 = inttoptr i64 %1831 to ptr
  %1833 = load i32, ptr %1832, align 4
  %1834 = lshr i32 %1833, 1
  %1835 = icmp eq i32 %1834, 0
  br i1 %1835, label %2190, label %1836
1836:
  %1837 = zext nneg i32 %1834 to i64
  %1838 = and i64 %1461, 3
  %1839 = icmp eq i64 %1838, 0
  %1840 = and i32 %1460, 1
  %1841 = icmp ne i32 %1840, 0
  %1842 = and i64 %1461, 254
  %1843 = icmp samesign ult i64 %1842, 14
  %1844 = select i1 %1841, i1 true, i1 %1843
  %1845 = insertelement <8 x i32> poison, i32 %1460, i64 0
  %1846 = shufflevector <8 x i32> %1845, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2204
1847:
  br i1 %102, label %2173, label %1848
1848:
  %1849 = load i64, ptr %101, align 8
  %1850 = icmp eq i64 %2285, %2205
  br i1 %1850, label %2169, label %1851
1851:
  %1852 = phi i64 [ %2064, %2102 ], [ %1849, %1848 ]
  %1853 = phi i64 [ %2106, %2102 ], [ %2285, %1848 ]
  %1854 = phi i64 [ %2105, %2102 ], [ %2205, %1848 ]
  %1855 = and i64 %1853, 1
  %1856 = and i64 %1855, %1854
  %1857 = icmp eq i64 %1856, 0
  br i1 %1857, label %1864, label %1858
1858:
  %1859 = shl i64 %1853, 32
  %1860 = ashr i64 %1859, 33
  %1861 = shl i64 %1854, 32
  %1862 = ashr i64 %1861, 33
  %1863 = sub nsw i64 %1860, %1862
  br label %2170
1864:
  %1865 = icmp ne i64 %1855, 0
  %1866 = and i64 %1853, 255
  %1867 = icmp eq i64 %1866, 10
  %1868 = or i1 %1865, %1867
  %1869 = and i64 %1853, 2
  %1870 = icmp eq i64 %1869, 0
  %1871 = select i1 %1870, i64 4, i64 255
  %1872 = and i64 %1871, %1853
  %1873 = select i1 %1868, i64 1, i64 %1872
  %1874 = and i64 %1854, 1
  %1875 = icmp ne i64 %1874, 0
  %1876 = and i64 %1854, 255
  %1877 = icmp eq i64 %1876, 10
  %1878 = or i1 %1875, %1877
  %1879 = and i64 %1854, 2
  %1880 = icmp eq i64 %1879, 0
  %1881 = select i1 %1880, i64 4, i64 255
  %1882 = and i64 %1881, %1854
  %1883 = select i1 %1878, i64 1, i64 %1882
  %1884 = icmp ne i64 %1873, %1883
  %1885 = icmp eq i64 %1873, 1
  %1886 = or i1 %1885, %1884
  br i1 %1886, label %1887, label %1938
1887:
  %1888 = icmp eq i64 %1873, %1883
  %1889 = icmp eq i64 %1873, 14
  %1890 = or i1 %1889, %1888
  %1891 = icmp eq i64 %1883, 14
  %1892 = or i1 %1891, %1890
  br i1 %1892, label %1895, label %1893
1893:
  %1894 = or i64 %1852, 1
  store i64 %1894, ptr %101, align 8
  br label %1895
1895:
  %1896 = phi i64 [ %1852, %1887 ], [ %1894, %1893 ]
  br i1 %1885, label %1902, label %1897
1897:
  %1898 = icmp samesign ult i64 %1873, 7
  br i1 %1898, label %1899, label %1902
1899:
  %1900 = getelementptr inbounds nuw i64, ptr @1, i64 %1873
  %1901 = load i64, ptr %1900, align 8
  br label %1902
1902:
  %1903 = phi i64 [ %1901, %1899 ], [ 2, %1895 ], [ 0, %1897 ]
  %1904 = icmp eq i64 %1883, 1
  br i1 %1904, label %2112, label %2107
1905:
  br i1 %1885, label %1911, label %1906
1906:
  %1907 = icmp samesign ult i64 %1873, 7
  br i1 %1907, label %1908, label %1911
1908:
  %1909 = getelementptr inbounds nuw i64, ptr @1, i64 %1873
  %1910 = load i64, ptr %1909, align 8
  br label %1911
1911:
  %1912 = phi i64 [ %1910, %1908 ], [ 2, %1905 ], [ 0, %1906 ]
  br i1 %1904, label %2120, label %2115
1913:
  br i1 %1885, label %1935, label %1938
1914:
  %1915 = shl i64 %1853, 32
  %1916 = ashr i64 %1915, 33
  br label %1936
1917:
  %1918 = ashr i64 %1853, 32
  %1919 = icmp eq i64 %1918, 0
  br i1 %1919, label %1920, label %1936
1920:
  %1921 = load i64, ptr %56, align 8
  %1922 = add i64 %1921, 200
  %1923 = inttoptr i64 %1922 to ptr
  %1924 = load i64, ptr %1923, align 8
  %1925 = lshr i64 %1853, 8
  %1926 = xor i64 %1925, -1
  %1927 = shl nsw i64 %1926, 3
  %1928 = add i64 %1924, %1927
  %1929 = inttoptr i64 %1928 to ptr
  %1930 = load i64, ptr %1929, align 8
  %1931 = add nsw i64 %1930, 40
  %1932 = inttoptr i64 %1931 to ptr
  %1933 = load i32, ptr %1932, align 4
  %1934 = sext i32 %1933 to i64
  br label %1936
1935:
  br i1 %1865, label %1914, label %1917
1936:
  %1937 = phi i64 [ %1916, %1914 ], [ %1934, %1920 ], [ %1918, %1917 ]
  br i1 %1875, label %2123, label %2126
1938:
  %1939 = phi i64 [ %1896, %1913 ], [ %1852, %1864 ]
  br i1 %1870, label %1942, label %1940
1940:
  %1941 = sub nsw i64 %1853, %1854
  br label %2170
1942:
  %1943 = icmp eq i64 %1873, 4
  %1944 = load i64, ptr %56, align 8
  %1945 = shl nsw i64 %1853, 1
  br i1 %1943, label %1948, label %1946
1946:
  %1947 = shl nsw i64 %1854, 1
  br label %2061
1948:
  %1949 = add i64 %1944, 4
  %1950 = add i64 %1949, %1945
  %1951 = inttoptr i64 %1950 to ptr
  %1952 = load i32, ptr %1951, align 4
  %1953 = shl nsw i64 %1854, 1
  %1954 = add i64 %1949, %1953
  %1955 = inttoptr i64 %1954 to ptr
  %1956 = load i32, ptr %1955, align 4
  %1957 = icmp eq i32 %1952, %1956
  br i1 %1957, label %2061, label %1958
1958:
  %1959 = add nsw i64 %1944, %1945
  %1960 = add i64 %1959, 4
  %1961 = inttoptr i64 %1960 to ptr
  %1962 = load i32, ptr %1961, align 4
  %1963 = zext i32 %1962 to i64
  %1964 = shl nuw nsw i64 %1963, 1
  %1965 = add nsw i64 %1964, %1944
  %1966 = add i64 %1965, 4
  %1967 = inttoptr i64 %1966 to ptr
  %1968 = load i32, ptr %1967, align 4
  %1969 = add nsw i64 %1944, %1953
  %1970 = add i64 %1969, 4
  %1971 = inttoptr i64 %1970 to ptr
  %1972 = load i32, ptr %1971, align 4
  %1973 = zext i32 %1972 to i64
  %1974 = shl nuw nsw i64 %1973, 1
  %1975 = add nsw i64 %1974, %1944
  %1976 = add i64 %1975, 4
  %1977 = inttoptr i64 %1976 to ptr
  %1978 = load i32, ptr %1977, align 4
  %1979 = icmp eq i32 %1978, 6
  %1980 = icmp eq i32 %1968, 6
  %1981 = and i1 %1980, %1979
  br i1 %1981, label %2061, label %1982
1982:
  %1983 = inttoptr i64 %1975 to ptr
  %1984 = load i32, ptr %1983, align 4
  %1985 = icmp ult i32 %1984, 2
  br i1 %1985, label %2020, label %1986
1986:
  %1987 = and i64 %1853, 5
  %1988 = icmp eq i64 %1987, 4
  br i1 %1988, label %1989, label %2003
1989:
  %1990 = inttoptr i64 %1959 to ptr
  %1991 = load i32, ptr %1990, align 4
  %1992 = and i32 %1991, 1
  %1993 = icmp eq i32 %1992, 0
  br i1 %1993, label %2003, label %1994
1994:
  %1995 = xor i32 %1991, %1984
  %1996 = icmp ult i32 %1995, 2
  br i1 %1996, label %1997, label %2020
1997:
  %1998 = add nsw i64 %1975, 8
  %1999 = inttoptr i64 %1998 to ptr
  %2000 = load i32, ptr %1999, align 4
  %2001 = and i32 %2000, 1
  %2002 = icmp eq i32 %2001, 0
  br i1 %2002, label %2058, label %2020
2003:
  %2004 = add nsw i64 %1965, 8
  %2005 = inttoptr i64 %2004 to ptr
  %2006 = load i32, ptr %2005, align 4
  %2007 = zext i32 %2006 to i64
  %2008 = and i32 %2006, 1
  %2009 = icmp ne i32 %2008, 0
  %2010 = and i64 %2007, 255
  %2011 = icmp eq i64 %2010, 10
  %2012 = or i1 %2009, %2011
  br i1 %2012, label %2020, label %2013
2013:
  %2014 = and i32 %2006, 2
  %2015 = icmp eq i32 %2014, 0
  %2016 = select i1 %2015, i64 4, i64 254
  %2017 = and i64 %2016, %2007
  %2018 = icmp ne i64 %2017, 6
  %2019 = or i1 %2018, %1979
  br i1 %2019, label %2020, label %2058
2020:
  %2021 = inttoptr i64 %1965 to ptr
  %2022 = load i32, ptr %2021, align 4
  %2023 = icmp ult i32 %2022, 2
  br i1 %2023, label %2061, label %2024
2024:
  %2025 = and i64 %1854, 7
  %2026 = icmp eq i64 %2025, 4
  br i1 %2026, label %2027, label %2041
2027:
  %2028 = inttoptr i64 %1969 to ptr
  %2029 = load i32, ptr %2028, align 4
  %2030 = and i32 %2029, 1
  %2031 = icmp eq i32 %2030, 0
  br i1 %2031, label %2041, label %2032
2032:
  %2033 = xor i32 %2029, %2022
  %2034 = icmp ult i32 %2033, 2
  br i1 %2034, label %2035, label %2061
2035:
  %2036 = add nsw i64 %1965, 8
  %2037 = inttoptr i64 %2036 to ptr
  %2038 = load i32, ptr %2037, align 4
  %2039 = and i32 %2038, 1
  %2040 = icmp eq i32 %2039, 0
  br i1 %2040, label %2058, label %2061
2041:
  %2042 = add nsw i64 %1975, 8
  %2043 = inttoptr i64 %2042 to ptr
  %2044 = load i32, ptr %2043, align 4
  %2045 = zext i32 %2044 to i64
  %2046 = and i32 %2044, 1
  %2047 = icmp ne i32 %2046, 0
  %2048 = and i64 %2045, 255
  %2049 = icmp eq i64 %2048, 10
  %2050 = or i1 %2047, %2049
  br i1 %2050, label %2061, label %2051
2051:
  %2052 = and i32 %2044, 2
  %2053 = icmp eq i32 %2052, 0
  %2054 = select i1 %2053, i64 4, i64 254
  %2055 = and i64 %2054, %2045
  %2056 = icmp eq i64 %2055, 6
  br i1 %2056, label %2057, label %2061
2057:
  br i1 %1980, label %2061, label %2058
2058:
  %2059 = or i64 %1939, 1
  store i64 %2059, ptr %101, align 8
  %2060 = load i64, ptr %56, align 8
  br label %2061
2061:
  %2062 = phi i64 [ %1947, %1946 ], [ %1953, %2041 ], [ %1953, %2051 ], [ %1953, %2020 ], [ %1953, %2032 ], [ %1953, %1958 ], [ %1953, %2057 ], [ %1953, %2058 ], [ %1953, %1948 ], [ %1953, %2035 ]
  %2063 = phi i64 [ %1944, %1946 ], [ %1944, %2041 ], [ %1944, %2051 ], [ %1944, %2020 ], [ %1944, %2032 ], [ %1944, %1958 ], [ %1944, %2057 ], [ %2060, %2058 ], [ %1944, %1948 ], [ %1944, %2035 ]
  %2064 = phi i64 [ %1939, %1946 ], [ %1939, %2041 ], [ %1939, %2051 ], [ %1939, %2020 ], [ %1939, %2032 ], [ %1939, %1958 ], [ %1939, %2057 ], [ %2059, %2058 ], [ %1939, %1948 ], [ %1939, %2035 ]
  %2065 = phi i1 [ false, %1946 ], [ true, %2041 ], [ true, %2051 ], [ true, %2020 ], [ true, %2032 ], [ true, %1958 ], [ true, %2057 ], [ true, %2058 ], [ false, %1948 ], [ true, %2035 ]
  %2066 = add nsw i64 %2063, %1945
  %2067 = inttoptr i64 %2066 to ptr
  %2068 = load i32, ptr %2067, align 4
  %2069 = lshr i32 %2068, 1
  %2070 = zext nneg i32 %2069 to i64
  %2071 = add nsw i64 %2063, %2062
  %2072 = inttoptr i64 %2071 to ptr
  %2073 = load i32, ptr %2072, align 4
  %2074 = lshr i32 %2073, 1
  %2075 = icmp eq i32 %2069, %2074
  br i1 %2075, label %2079, label %2076
2076:
  %2077 = zext nneg i32 %2074 to i64
  %2078 = sub nsw i64 %2070, %2077
  br label %2170
2079:
  br i1 %2065, label %2080, label %2088
2080:
  %2081 = add i64 %2066, 4
  %2082 = inttoptr i64 %2081 to ptr
  %2083 = load i32, ptr %2082, align 4
  %2084 = add i64 %2071, 4
  %2085 = inttoptr i64 %2084 to ptr
  %2086 = load i32, ptr %2085, align 4
  %2087 = icmp eq i32 %2083, %2086
  br i1 %2087, label %2169, label %2102
2088:
  %2089 = add nsw i64 %2066, 8
  %2090 = add nsw i64 %2071, 8
  br label %2147
2091:
  %2092 = sub nsw i64 %1853, %1854
  br label %2170
2093:
  %2094 = shl i64 %2167, 2
  %2095 = add i64 %2094, %2089
  %2096 = inttoptr i64 %2095 to ptr
  %2097 = load i32, ptr %2096, align 4
  %2098 = add i64 %2094, %2090
  %2099 = inttoptr i64 %2098 to ptr
  %2100 = load i32, ptr %2099, align 4
  %2101 = icmp eq i32 %2097, %2100
  br i1 %2101, label %2169, label %2102
2102:
  %2103 = phi i32 [ %2097, %2093 ], [ %2083, %2080 ]
  %2104 = phi i32 [ %2100, %2093 ], [ %2086, %2080 ]
  %2105 = zext i32 %2104 to i64
  %2106 = zext i32 %2103 to i64
  br label %1851
2107:
  %2108 = icmp samesign ult i64 %1883, 7
  br i1 %2108, label %2109, label %2112
2109:
  %2110 = getelementptr inbounds nuw i64, ptr @1, i64 %1883
  %2111 = load i64, ptr %2110, align 8
  br label %2112
2112:
  %2113 = phi i64 [ %2111, %2109 ], [ 2, %1902 ], [ 0, %2107 ]
  %2114 = icmp eq i64 %1903, %2113
  br i1 %2114, label %1913, label %1905
2115:
  %2116 = icmp samesign ult i64 %1883, 7
  br i1 %2116, label %2117, label %2120
2117:
  %2118 = getelementptr inbounds nuw i64, ptr @0, i64 %1883
  %2119 = load i64, ptr %2118, align 8
  br label %2120
2120:
  %2121 = phi i64 [ %2119, %2117 ], [ -2, %1911 ], [ 0, %2115 ]
  %2122 = add nsw i64 %2121, %1912
  br label %2170
2123:
  %2124 = shl i64 %1854, 32
  %2125 = ashr i64 %2124, 33
  br label %2144
2126:
  %2127 = ashr i64 %1854, 32
  %2128 = icmp eq i64 %2127, 0
  br i1 %2128, label %2129, label %2144
2129:
  %2130 = load i64, ptr %56, align 8
  %2131 = add i64 %2130, 200
  %2132 = inttoptr i64 %2131 to ptr
  %2133 = load i64, ptr %2132, align 8
  %2134 = lshr i64 %1854, 8
  %2135 = xor i64 %2134, -1
  %2136 = shl nsw i64 %2135, 3
  %2137 = add i64 %2133, %2136
  %2138 = inttoptr i64 %2137 to ptr
  %2139 = load i64, ptr %2138, align 8
  %2140 = add nsw i64 %2139, 40
  %2141 = inttoptr i64 %2140 to ptr
  %2142 = load i32, ptr %2141, align 4
  %2143 = sext i32 %2142 to i64
  br label %2144
2144:
  %2145 = phi i64 [ %2125, %2123 ], [ %2143, %2129 ], [ %2127, %2126 ]
  %2146 = sub nsw i64 %1937, %2145
  br label %2170
2147:
  %2148 = phi i64 [ 0, %2088 ], [ %2164, %2163 ]
  %2149 = shl nsw i64 %2148, 2
  %2150 = add nsw i64 %2149, %2089
  %2151 = add nsw i64 %2149, %2090
  %2152 = inttoptr i64 %2150 to ptr
  %2153 = load <8 x i32>, ptr %2152, align 4
  %2154 = inttoptr i64 %2151 to ptr
  %2155 = load <8 x i32>, ptr %2154, align 4
  %2156 = icmp ne <8 x i32> %2153, %2155
  %2157 = bitcast <8 x i1> %2156 to i8
  %2158 = icmp eq i8 %2157, 0
  br i1 %2158, label %2163, label %2159
2159:
  %2160 = tail call i8 @llvm.cttz.i8(i8 %2157, i1 true)
  %2161 = zext nneg i8 %2160 to i64
  %2162 = or disjoint i64 %2148, %2161
  br label %2166
2163:
  %2164 = add nuw nsw i64 %2148, 8
  %2165 = icmp samesign ult i64 %2164, %2070
  br i1 %2165, label %2147, label %2166
2166:
  %2167 = phi i64 [ %2162, %2159 ], [ %2164, %2163 ]
  %2168 = icmp slt i64 %2167, %2070
  br i1 %2168, label %2093, label %2091
2169:
  store i64 %1849, ptr %101, align 8
  br label %2176
2170:
  %2171 = phi i64 [ %1863, %1858 ], [ %2122, %2120 ], [ %2146, %2144 ], [ %1941, %1940 ], [ %2078, %2076 ], [ %2092, %2091 ]
  store i64 %1849, ptr %101, align 8
  %2172 = icmp sgt i64 %2171, -1
  br i1 %2172, label %2176, label %2175
2173:
  %2174 = icmp slt i64 %2285, %2205
  br i1 %2174, label %2175, label %2176
2175:
  store i64 %1830, ptr %62, align 8
  br label %2176
2176:
  %2177 = phi i64 [ %2285, %2175 ], [ %2205, %2173 ], [ %2205, %2170 ], [ %2205, %2169 ]
  %2178 = icmp eq i64 %2285, %2177
  br i1 %2178, label %2179, label %2183
2179:
  %2180 = load i64, ptr %62, align 8
  %2181 = inttoptr i64 %2180 to ptr
  store i32 %2213, ptr %2181, align 4
  %2182 = add nsw i64 %2180, 4
  store i64 %2182, ptr %62, align 8
  br label %2183
2183:
  %2184 = icmp eq i64 %2207, %1837
  br i1 %2184, label %2185, label %2204
2185:
  %2186 = load i64, ptr %62, align 8
  %2187 = load i64, ptr %56, align 8
  %2188 = add nsw i64 %2187, %195
  %2189 = inttoptr i64 %2188 to ptr
  br label %2190
2190:
  %2191 = phi ptr [ %2189, %2185 ], [ %1832, %1829 ]
  %2192 = phi i64 [ %2186, %2185 ], [ %1830, %1829 ]
  %2193 = phi i64 [ %2177, %2185 ], [ 0, %1829 ]
  %2194 = sub nsw i64 %2192, %1830
  %2195 = load i32, ptr %2191, align 4
  %2196 = lshr i32 %2195, 1
  %2197 = zext nneg i32 %2196 to i64
  %2198 = shl nuw nsw i64 %2197, 2
  %2199 = icmp eq i64 %2194, %2198
  br i1 %2199, label %2200, label %2201
2200:
  store i64 %1830, ptr %62, align 8
  br label %2287
2201:
  store i64 0, ptr %47, align 8
  call fastcc void @7(ptr %47, i64 %1, i64 %1830, i64 0)
  %2202 = load i64, ptr %47, align 8
  %2203 = shl i64 %2202, 32
  br label %2287
2204:
  %2205 = phi i64 [ 0, %1836 ], [ %2177, %2183 ]
  %2206 = phi i64 [ 0, %1836 ], [ %2207, %2183 ]
  %2207 = add nuw nsw i64 %2206, 1
  %2208 = load i64, ptr %56, align 8
  %2209 = shl i64 %2206, 2
  %2210 = add nuw nsw i64 %1450, %2209
  %2211 = add i64 %2210, %2208
  %2212 = inttoptr i64 %2211 to ptr
  %2213 = load i32, ptr %2212, align 4
  %2214 = zext i32 %2213 to i64
  store i64 0, ptr %46, align 8
  %2215 = add i64 %2208, 376
  %2216 = inttoptr i64 %2215 to ptr
  %2217 = load i64, ptr %2216, align 8
  %2218 = icmp eq i64 %2217, %2214
  br i1 %2218, label %2284, label %2219
2219:
  br i1 %1839, label %2242, label %2220
2220:
  br i1 %1844, label %2284, label %2221
2221:
  %2222 = shl nuw nsw i64 %2214, 1
  %2223 = add nsw i64 %2222, %2208
  %2224 = add i64 %2223, 4
  %2225 = inttoptr i64 %2224 to ptr
  %2226 = load i32, ptr %2225, align 4
  %2227 = zext i32 %2226 to i64
  %2228 = shl nuw nsw i64 %2227, 1
  %2229 = add nsw i64 %2228, %2208
  %2230 = add nsw i64 %2229, 8
  %2231 = inttoptr i64 %2229 to ptr
  %2232 = load i32, ptr %2231, align 4
  %2233 = lshr i32 %2232, 1
  %2234 = zext nneg i32 %2233 to i64
  br label %2260
2235:
  %2236 = add nsw i64 %2223, 8
  %2237 = shl i64 %2277, 2
  %2238 = add i64 %2236, %2237
  %2239 = inttoptr i64 %2238 to ptr
  %2240 = load i32, ptr %2239, align 4
  %2241 = zext i32 %2240 to i64
  br label %2279
2242:
  %2243 = xor i64 %2214, -2960836687051489901
  %2244 = zext i64 %2243 to i128
  %2245 = mul nuw i128 %2244, %1463
  %2246 = lshr i128 %2245, 64
  %2247 = xor i128 %2246, %2245
  %2248 = trunc i128 %2247 to i64
  %2249 = and i64 %2248, 262128
  %2250 = add nsw i64 %99, %2249
  %2251 = inttoptr i64 %2250 to ptr
  %2252 = load i64, ptr %2251, align 8
  %2253 = shl nuw i64 %2214, 32
  %2254 = or disjoint i64 %2253, %1461
  %2255 = icmp eq i64 %2252, %2254
  br i1 %2255, label %2256, label %2282
2256:
  %2257 = add i64 %2250, 8
  %2258 = inttoptr i64 %2257 to ptr
  %2259 = load i64, ptr %2258, align 8
  br label %2279
2260:
  %2261 = phi i64 [ 0, %2221 ], [ %2274, %2273 ]
  %2262 = shl nsw i64 %2261, 2
  %2263 = add nsw i64 %2230, %2262
  %2264 = inttoptr i64 %2263 to ptr
  %2265 = load <8 x i32>, ptr %2264, align 4
  %2266 = icmp eq <8 x i32> %2265, %1846
  %2267 = bitcast <8 x i1> %2266 to i8
  %2268 = icmp eq i8 %2267, 0
  br i1 %2268, label %2273, label %2269
2269:
  %2270 = tail call i8 @llvm.cttz.i8(i8 %2267, i1 true)
  %2271 = zext nneg i8 %2270 to i64
  %2272 = or disjoint i64 %2261, %2271
  br label %2276
2273:
  %2274 = add nuw nsw i64 %2261, 8
  %2275 = icmp samesign ult i64 %2274, %2234
  br i1 %2275, label %2260, label %2276
2276:
  %2277 = phi i64 [ %2272, %2269 ], [ %2274, %2273 ]
  %2278 = icmp slt i64 %2277, %2234
  br i1 %2278, label %2235, label %2279
2279:
  %2280 = phi i64 [ %1461, %2276 ], [ %2259, %2256 ], [ %2241, %2235 ]
  %2281 = icmp eq i64 %2280, 0
  br i1 %2281, label %2282, label %2284
2282:
  call fastcc void @6(ptr %46, i64 %1, i64 %1461, i64 %2214)
  %2283 = load i64, ptr %46, align 8
  br label %2284
2284:
  %2285 = phi i64 [ %1461, %2204 ], [ %2280, %2279 ], [ %2283, %2282 ], [ %1461, %2220 ]
  %2286 = icmp eq i64 %2206, 0
  br i1 %2286, label %2175, label %1847
2287:
  %2288 = phi i64 [ %2203, %2201 ], [ %1449, %2200 ]
  %2289 = or i64 %2288, %2193
  %2290 = load i64, ptr %101, align 8
  %2291 = icmp eq i64 %2290, 0
  br i1 %2291, label %2292, label %2295
2292:
  store i64 %1472, ptr %1470, align 8
  %2293 = add i64 %1469, 8
  %2294 = inttoptr i64 %2293 to ptr
  store i64 %2289, ptr %2294, align 8
  br label %2295
2295:
  %2296 = phi i64 [ %1828, %1825 ], [ %2289, %2292 ], [ %2289, %2287 ]
  %2297 = and i64 %2296, 4294967295
  %2298 = icmp eq i64 %1453, 0
  br i1 %2298, label %1796, label %1474
2299:
  %2300 = shl nuw nsw i64 %1812, 2
  %2301 = add nsw i64 %2300, %1802
  store i64 %2301, ptr %62, align 8
  br label %1816
2302:
  %2303 = phi i64 [ %2305, %2302 ], [ %1814, %1801 ]
  %2304 = phi i64 [ %2306, %2302 ], [ 0, %1801 ]
  %2305 = add nsw i64 %2303, -1
  %2306 = add nuw nsw i64 %2304, 8
  %2307 = shl nsw i64 %2304, 2
  %2308 = add nsw i64 %1808, %2307
  %2309 = add nsw i64 %2307, %1802
  %2310 = inttoptr i64 %2308 to ptr
  %2311 = load <8 x i32>, ptr %2310, align 4
  %2312 = inttoptr i64 %2309 to ptr
  store <8 x i32> %2311, ptr %2312, align 4
  %2313 = icmp samesign ugt i64 %2303, 1
  br i1 %2313, label %2302, label %2299
2314:
  %2315 = phi ptr [ %197, %1416 ], [ %1824, %1819 ], [ %197, %1423 ], [ %197, %1417 ]
  %2316 = phi i64 [ %195, %1416 ], [ %1822, %1819 ], [ %195, %1423 ], [ %195, %1417 ]
  %2317 = phi i64 [ %2881, %1416 ], [ %1820, %1819 ], [ %2881, %1423 ], [ %2881, %1417 ]
  store i64 0, ptr %45, align 8
  %2318 = load i64, ptr %62, align 8
  %2319 = load i32, ptr %2315, align 4
  %2320 = lshr i32 %2319, 1
  %2321 = icmp eq i32 %2320, 0
  br i1 %2321, label %2675, label %2322
2322:
  %2323 = zext nneg i32 %2320 to i64
  %2324 = add i64 %2316, 8
  %2325 = and i32 %2875, 1
  %2326 = icmp ne i32 %2325, 0
  %2327 = and i64 %2876, 254
  %2328 = icmp samesign ult i64 %2327, 14
  %2329 = select i1 %2326, i1 true, i1 %2328
  %2330 = insertelement <8 x i32> poison, i32 %2875, i64 0
  %2331 = shufflevector <8 x i32> %2330, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2688
2332:
  br i1 %102, label %2658, label %2333
2333:
  %2334 = load i64, ptr %101, align 8
  %2335 = icmp eq i64 %2769, %2689
  br i1 %2335, label %2654, label %2336
2336:
  %2337 = phi i64 [ %2549, %2587 ], [ %2334, %2333 ]
  %2338 = phi i64 [ %2591, %2587 ], [ %2769, %2333 ]
  %2339 = phi i64 [ %2590, %2587 ], [ %2689, %2333 ]
  %2340 = and i64 %2338, 1
  %2341 = and i64 %2340, %2339
  %2342 = icmp eq i64 %2341, 0
  br i1 %2342, label %2349, label %2343
2343:
  %2344 = shl i64 %2338, 32
  %2345 = ashr i64 %2344, 33
  %2346 = shl i64 %2339, 32
  %2347 = ashr i64 %2346, 33
  %2348 = sub nsw i64 %2345, %2347
  br label %2655
2349:
  %2350 = icmp ne i64 %2340, 0
  %2351 = and i64 %2338, 255
  %2352 = icmp eq i64 %2351, 10
  %2353 = or i1 %2350, %2352
  %2354 = and i64 %2338, 2
  %2355 = icmp eq i64 %2354, 0
  %2356 = select i1 %2355, i64 4, i64 255
  %2357 = and i64 %2356, %2338
  %2358 = select i1 %2353, i64 1, i64 %2357
  %2359 = and i64 %2339, 1
  %2360 = icmp ne i64 %2359, 0
  %2361 = and i64 %2339, 255
  %2362 = icmp eq i64 %2361, 10
  %2363 = or i1 %2360, %2362
  %2364 = and i64 %2339, 2
  %2365 = icmp eq i64 %2364, 0
  %2366 = select i1 %2365, i64 4, i64 255
  %2367 = and i64 %2366, %2339
  %2368 = select i1 %2363, i64 1, i64 %2367
  %2369 = icmp ne i64 %2358, %2368
  %2370 = icmp eq i64 %2358, 1
  %2371 = or i1 %2370, %2369
  br i1 %2371, label %2372, label %2423
2372:
  %2373 = icmp eq i64 %2358, %2368
  %2374 = icmp eq i64 %2358, 14
  %2375 = or i1 %2374, %2373
  %2376 = icmp eq i64 %2368, 14
  %2377 = or i1 %2376, %2375
  br i1 %2377, label %2380, label %2378
2378:
  %2379 = or i64 %2337, 1
  store i64 %2379, ptr %101, align 8
  br label %2380
2380:
  %2381 = phi i64 [ %2337, %2372 ], [ %2379, %2378 ]
  br i1 %2370, label %2387, label %2382
2382:
  %2383 = icmp samesign ult i64 %2358, 7
  br i1 %2383, label %2384, label %2387
2384:
  %2385 = getelementptr inbounds nuw i64, ptr @1, i64 %2358
  %2386 = load i64, ptr %2385, align 8
  br label %2387
2387:
  %2388 = phi i64 [ %2386, %2384 ], [ 2, %2380 ], [ 0, %2382 ]
  %2389 = icmp eq i64 %2368, 1
  br i1 %2389, label %2597, label %2592
2390:
  br i1 %2370, label %2396, label %2391
2391:
  %2392 = icmp samesign ult i64 %2358, 7
  br i1 %2392, label %2393, label %2396
2393:
  %2394 = getelementptr inbounds nuw i64, ptr @1, i64 %2358
  %2395 = load i64, ptr %2394, align 8
  br label %2396
2396:
  %2397 = phi i64 [ %2395, %2393 ], [ 2, %2390 ], [ 0, %2391 ]
  br i1 %2389, label %2605, label %2600
2398:
  br i1 %2370, label %2420, label %2423
2399:
  %2400 = shl i64 %2338, 32
  %2401 = ashr i64 %2400, 33
  br label %2421
2402:
  %2403 = ashr i64 %2338, 32
  %2404 = icmp eq i64 %2403, 0
  br i1 %2404, label %2405, label %2421
2405:
  %2406 = load i64, ptr %56, align 8
  %2407 = add i64 %2406, 200
  %2408 = inttoptr i64 %2407 to ptr
  %2409 = load i64, ptr %2408, align 8
  %2410 = lshr i64 %2338, 8
  %2411 = xor i64 %2410, -1
  %2412 = shl nsw i64 %2411, 3
  %2413 = add i64 %2409, %2412
  %2414 = inttoptr i64 %2413 to ptr
  %2415 = load i64, ptr %2414, align 8
  %2416 = add nsw i64 %2415, 40
  %2417 = inttoptr i64 %2416 to ptr
  %2418 = load i32, ptr %2417, align 4
  %2419 = sext i32 %2418 to i64
  br label %2421
2420:
  br i1 %2350, label %2399, label %2402
2421:
  %2422 = phi i64 [ %2401, %2399 ], [ %2419, %2405 ], [ %2403, %2402 ]
  br i1 %2360, label %2608, label %2611
2423:
  %2424 = phi i64 [ %2381, %2398 ], [ %2337, %2349 ]
  br i1 %2355, label %2427, label %2425
2425:
  %2426 = sub nsw i64 %2338, %2339
  br label %2655
2427:
  %2428 = icmp eq i64 %2358, 4
  %2429 = load i64, ptr %56, align 8
  %2430 = shl nsw i64 %2338, 1
  br i1 %2428, label %2433, label %2431
2431:
  %2432 = shl nsw i64 %2339, 1
  br label %2546
2433:
  %2434 = add i64 %2429, 4
  %2435 = add i64 %2434, %2430
  %2436 = inttoptr i64 %2435 to ptr
  %2437 = load i32, ptr %2436, align 4
  %2438 = shl nsw i64 %2339, 1
  %2439 = add i64 %2434, %2438
  %2440 = inttoptr i64 %2439 to ptr
  %2441 = load i32, ptr %2440, align 4
  %2442 = icmp eq i32 %2437, %2441
  br i1 %2442, label %2546, label %2443
2443:
  %2444 = add nsw i64 %2429, %2430
  %2445 = add i64 %2444, 4
  %2446 = inttoptr i64 %2445 to ptr
  %2447 = load i32, ptr %2446, align 4
  %2448 = zext i32 %2447 to i64
  %2449 = shl nuw nsw i64 %2448, 1
  %2450 = add nsw i64 %2449, %2429
  %2451 = add i64 %2450, 4
  %2452 = inttoptr i64 %2451 to ptr
  %2453 = load i32, ptr %2452, align 4
  %2454 = add nsw i64 %2429, %2438
  %2455 = add i64 %2454, 4
  %2456 = inttoptr i64 %2455 to ptr
  %2457 = load i32, ptr %2456, align 4
  %2458 = zext i32 %2457 to i64
  %2459 = shl nuw nsw i64 %2458, 1
  %2460 = add nsw i64 %2459, %2429
  %2461 = add i64 %2460, 4
  %2462 = inttoptr i64 %2461 to ptr
  %2463 = load i32, ptr %2462, align 4
  %2464 = icmp eq i32 %2463, 6
  %2465 = icmp eq i32 %2453, 6
  %2466 = and i1 %2465, %2464
  br i1 %2466, label %2546, label %2467
2467:
  %2468 = inttoptr i64 %2460 to ptr
  %2469 = load i32, ptr %2468, align 4
  %2470 = icmp ult i32 %2469, 2
  br i1 %2470, label %2505, label %2471
2471:
  %2472 = and i64 %2338, 5
  %2473 = icmp eq i64 %2472, 4
  br i1 %2473, label %2474, label %2488
2474:
  %2475 = inttoptr i64 %2444 to ptr
  %2476 = load i32, ptr %2475, align 4
  %2477 = and i32 %2476, 1
  %2478 = icmp eq i32 %2477, 0
  br i1 %2478, label %2488, label %2479
2479:
  %2480 = xor i32 %2476, %2469
  %2481 = icmp ult i32 %2480, 2
  br i1 %2481, label %2482, label %2505
2482:
  %2483 = add nsw i64 %2460, 8
  %2484 = inttoptr i64 %2483 to ptr
  %2485 = load i32, ptr %2484, align 4
  %2486 = and i32 %2485, 1
  %2487 = icmp eq i32 %2486, 0
  br i1 %2487, label %2543, label %2505
2488:
  %2489 = add nsw i64 %2450, 8
  %2490 = inttoptr i64 %2489 to ptr
  %2491 = load i32, ptr %2490, align 4
  %2492 = zext i32 %2491 to i64
  %2493 = and i32 %2491, 1
  %2494 = icmp ne i32 %2493, 0
  %2495 = and i64 %2492, 255
  %2496 = icmp eq i64 %2495, 10
  %2497 = or i1 %2494, %2496
  br i1 %2497, label %2505, label %2498
2498:
  %2499 = and i32 %2491, 2
  %2500 = icmp eq i32 %2499, 0
  %2501 = select i1 %2500, i64 4, i64 254
  %2502 = and i64 %2501, %2492
  %2503 = icmp ne i64 %2502, 6
  %2504 = or i1 %2503, %2464
  br i1 %2504, label %2505, label %2543
2505:
  %2506 = inttoptr i64 %2450 to ptr
  %2507 = load i32, ptr %2506, align 4
  %2508 = icmp ult i32 %2507, 2
  br i1 %2508, label %2546, label %2509
2509:
  %2510 = and i64 %2339, 7
  %2511 = icmp eq i64 %2510, 4
  br i1 %2511, label %2512, label %2526
2512:
  %2513 = inttoptr i64 %2454 to ptr
  %2514 = load i32, ptr %2513, align 4
  %2515 = and i32 %2514, 1
  %2516 = icmp eq i32 %2515, 0
  br i1 %2516, label %2526, label %2517
2517:
  %2518 = xor i32 %2514, %2507
  %2519 = icmp ult i32 %2518, 2
  br i1 %2519, label %2520, label %2546
2520:
  %2521 = add nsw i64 %2450, 8
  %2522 = inttoptr i64 %2521 to ptr
  %2523 = load i32, ptr %2522, align 4
  %2524 = and i32 %2523, 1
  %2525 = icmp eq i32 %2524, 0
  br i1 %2525, label %2543, label %2546
2526:
  %2527 = add nsw i64 %2460, 8
  %2528 = inttoptr i64 %2527 to ptr
  %2529 = load i32, ptr %2528, align 4
  %2530 = zext i32 %2529 to i64
  %2531 = and i32 %2529, 1
  %2532 = icmp ne i32 %2531, 0
  %2533 = and i64 %2530, 255
  %2534 = icmp eq i64 %2533, 10
  %2535 = or i1 %2532, %2534
  br i1 %2535, label %2546, label %2536
2536:
  %2537 = and i32 %2529, 2
  %2538 = icmp eq i32 %2537, 0
  %2539 = select i1 %2538, i64 4, i64 254
  %2540 = and i64 %2539, %2530
  %2541 = icmp eq i64 %2540, 6
  br i1 %2541, label %2542, label %2546
2542:
  br i1 %2465, label %2546, label %2543
2543:
  %2544 = or i64 %2424, 1
  store i64 %2544, ptr %101, align 8
  %2545 = load i64, ptr %56, align 8
  br label %2546
2546:
  %2547 = phi i64 [ %2432, %2431 ], [ %2438, %2526 ], [ %2438, %2536 ], [ %2438, %2505 ], [ %2438, %2517 ], [ %2438, %2443 ], [ %2438, %2542 ], [ %2438, %2543 ], [ %2438, %2433 ], [ %2438, %2520 ]
  %2548 = phi i64 [ %2429, %2431 ], [ %2429, %2526 ], [ %2429, %2536 ], [ %2429, %2505 ], [ %2429, %2517 ], [ %2429, %2443 ], [ %2429, %2542 ], [ %2545, %2543 ], [ %2429, %2433 ], [ %2429, %2520 ]
  %2549 = phi i64 [ %2424, %2431 ], [ %2424, %2526 ], [ %2424, %2536 ], [ %2424, %2505 ], [ %2424, %2517 ], [ %2424, %2443 ], [ %2424, %2542 ], [ %2544, %2543 ], [ %2424, %2433 ], [ %2424, %2520 ]
  %2550 = phi i1 [ false, %2431 ], [ true, %2526 ], [ true, %2536 ], [ true, %2505 ], [ true, %2517 ], [ true, %2443 ], [ true, %2542 ], [ true, %2543 ], [ false, %2433 ], [ true, %2520 ]
  %2551 = add nsw i64 %2548, %2430
  %2552 = inttoptr i64 %2551 to ptr
  %2553 = load i32, ptr %2552, align 4
  %2554 = lshr i32 %2553, 1
  %2555 = zext nneg i32 %2554 to i64
  %2556 = add nsw i64 %2548, %2547
  %2557 = inttoptr i64 %2556 to ptr
  %2558 = load i32, ptr %2557, align 4
  %2559 = lshr i32 %2558, 1
  %2560 = icmp eq i32 %2554, %2559
  br i1 %2560, label %2564, label %2561
2561:
  %2562 = zext nneg i32 %2559 to i64
  %2563 = sub nsw i64 %2555, %2562
  br label %2655
2564:
  br i1 %2550, label %2565, label %2573
2565:
  %2566 = add i64 %2551, 4
  %2567 = inttoptr i64 %2566 to ptr
  %2568 = load i32, ptr %2567, align 4
  %2569 = add i64 %2556, 4
  %2570 = inttoptr i64 %2569 to ptr
  %2571 = load i32, ptr %2570, align 4
  %2572 = icmp eq i32 %2568, %2571
  br i1 %2572, label %2654, label %2587
2573:
  %2574 = add nsw i64 %2551, 8
  %2575 = add nsw i64 %2556, 8
  br label %2632
2576:
  %2577 = sub nsw i64 %2338, %2339
  br label %2655
2578:
  %2579 = shl i64 %2652, 2
  %2580 = add i64 %2579, %2574
  %2581 = inttoptr i64 %2580 to ptr
  %2582 = load i32, ptr %2581, align 4
  %2583 = add i64 %2579, %2575
  %2584 = inttoptr i64 %2583 to ptr
  %2585 = load i32, ptr %2584, align 4
  %2586 = icmp eq i32 %2582, %2585
  br i1 %2586, label %2654, label %2587
2587:
  %2588 = phi i32 [ %2582, %2578 ], [ %2568, %2565 ]
  %2589 = phi i32 [ %2585, %2578 ], [ %2571, %2565 ]
  %2590 = zext i32 %2589 to i64
  %2591 = zext i32 %2588 to i64
  br label %2336
2592:
  %2593 = icmp samesign ult i64 %2368, 7
  br i1 %2593, label %2594, label %2597
2594:
  %2595 = getelementptr inbounds nuw i64, ptr @1, i64 %2368
  %2596 = load i64, ptr %2595, align 8
  br label %2597
2597:
  %2598 = phi i64 [ %2596, %2594 ], [ 2, %2387 ], [ 0, %2592 ]
  %2599 = icmp eq i64 %2388, %2598
  br i1 %2599, label %2398, label %2390
2600:
  %2601 = icmp samesign ult i64 %2368, 7
  br i1 %2601, label %2602, label %2605
2602:
  %2603 = getelementptr inbounds nuw i64, ptr @0, i64 %2368
  %2604 = load i64, ptr %2603, align 8
  br label %2605
2605:
  %2606 = phi i64 [ %2604, %2602 ], [ -2, %2396 ], [ 0, %2600 ]
  %2607 = add nsw i64 %2606, %2397
  br label %2655
2608:
  %2609 = shl i64 %2339, 32
  %2610 = ashr i64 %2609, 33
  br label %2629
2611:
  %2612 = ashr i64 %2339, 32
  %2613 = icmp eq i64 %2612, 0
  br i1 %2613, label %2614, label %2629
2614:
  %2615 = load i64, ptr %56, align 8
  %2616 = add i64 %2615, 200
  %2617 = inttoptr i64 %2616 to ptr
  %2618 = load i64, ptr %2617, align 8
  %2619 = lshr i64 %2339, 8
  %2620 = xor i64 %2619, -1
  %2621 = shl nsw i64 %2620, 3
  %2622 = add i64 %2618, %2621
  %2623 = inttoptr i64 %2622 to ptr
  %2624 = load i64, ptr %2623, align 8
  %2625 = add nsw i64 %2624, 40
  %2626 = inttoptr i64 %2625 to ptr
  %2627 = load i32, ptr %2626, align 4
  %2628 = sext i32 %2627 to i64
  br label %2629
2629:
  %2630 = phi i64 [ %2610, %2608 ], [ %2628, %2614 ], [ %2612, %2611 ]
  %2631 = sub nsw i64 %2422, %2630
  br label %2655
2632:
  %2633 = phi i64 [ 0, %2573 ], [ %2649, %2648 ]
  %2634 = shl nsw i64 %2633, 2
  %2635 = add nsw i64 %2634, %2574
  %2636 = add nsw i64 %2634, %2575
  %2637 = inttoptr i64 %2635 to ptr
  %2638 = load <8 x i32>, ptr %2637, align 4
  %2639 = inttoptr i64 %2636 to ptr
  %2640 = load <8 x i32>, ptr %2639, align 4
  %2641 = icmp ne <8 x i32> %2638, %2640
  %2642 = bitcast <8 x i1> %2641 to i8
  %2643 = icmp eq i8 %2642, 0
  br i1 %2643, label %2648, label %2644
2644:
  %2645 = tail call i8 @llvm.cttz.i8(i8 %2642, i1 true)
  %2646 = zext nneg i8 %2645 to i64
  %2647 = or disjoint i64 %2633, %2646
  br label %2651
2648:
  %2649 = add nuw nsw i64 %2633, 8
  %2650 = icmp samesign ult i64 %2649, %2555
  br i1 %2650, label %2632, label %2651
2651:
  %2652 = phi i64 [ %2647, %2644 ], [ %2649, %2648 ]
  %2653 = icmp slt i64 %2652, %2555
  br i1 %2653, label %2578, label %2576
2654:
  store i64 %2334, ptr %101, align 8
  br label %2661
2655:
  %2656 = phi i64 [ %2348, %2343 ], [ %2607, %2605 ], [ %2631, %2629 ], [ %2426, %2425 ], [ %2563, %2561 ], [ %2577, %2576 ]
  store i64 %2334, ptr %101, align 8
  %2657 = icmp sgt i64 %2656, -1
  br i1 %2657, label %2661, label %2660
2658:
  %2659 = icmp slt i64 %2769, %2689
  br i1 %2659, label %2660, label %2661
2660:
  store i64 %2318, ptr %62, align 8
  br label %2661
2661:
  %2662 = phi i64 [ %2769, %2660 ], [ %2689, %2658 ], [ %2689, %2655 ], [ %2689, %2654 ]
  %2663 = icmp eq i64 %2769, %2662
  br i1 %2663, label %2664, label %2668
2664:
  %2665 = load i64, ptr %62, align 8
  %2666 = inttoptr i64 %2665 to ptr
  store i32 %2697, ptr %2666, align 4
  %2667 = add nsw i64 %2665, 4
  store i64 %2667, ptr %62, align 8
  br label %2668
2668:
  %2669 = icmp eq i64 %2691, %2323
  br i1 %2669, label %2670, label %2688
2670:
  %2671 = load i64, ptr %62, align 8
  %2672 = load i64, ptr %56, align 8
  %2673 = add nsw i64 %2672, %2316
  %2674 = inttoptr i64 %2673 to ptr
  br label %2675
2675:
  %2676 = phi ptr [ %2674, %2670 ], [ %2315, %2314 ]
  %2677 = phi i64 [ %2671, %2670 ], [ %2318, %2314 ]
  %2678 = phi i64 [ %2662, %2670 ], [ 0, %2314 ]
  %2679 = sub nsw i64 %2677, %2318
  %2680 = load i32, ptr %2676, align 4
  %2681 = lshr i32 %2680, 1
  %2682 = zext nneg i32 %2681 to i64
  %2683 = shl nuw nsw i64 %2682, 2
  %2684 = icmp eq i64 %2679, %2683
  br i1 %2684, label %2685, label %2686
2685:
  store i64 %2318, ptr %62, align 8
  br label %2847
2686:
  store i64 0, ptr %45, align 8
  call fastcc void @7(ptr %45, i64 %1, i64 %2318, i64 0)
  %2687 = load i64, ptr %45, align 8
  br label %2847
2688:
  %2689 = phi i64 [ 0, %2322 ], [ %2662, %2668 ]
  %2690 = phi i64 [ 0, %2322 ], [ %2691, %2668 ]
  %2691 = add nuw nsw i64 %2690, 1
  %2692 = load i64, ptr %56, align 8
  %2693 = shl i64 %2690, 2
  %2694 = add i64 %2324, %2693
  %2695 = add i64 %2694, %2692
  %2696 = inttoptr i64 %2695 to ptr
  %2697 = load i32, ptr %2696, align 4
  %2698 = zext i32 %2697 to i64
  store i64 0, ptr %44, align 8
  %2699 = add i64 %2692, 376
  %2700 = inttoptr i64 %2699 to ptr
  %2701 = load i64, ptr %2700, align 8
  %2702 = icmp eq i64 %2701, %2698
  br i1 %2702, label %2768, label %2743
2703:
  br i1 %2329, label %2768, label %2704
2704:
  %2705 = shl nuw nsw i64 %2698, 1
  %2706 = add nsw i64 %2705, %2692
  %2707 = add i64 %2706, 4
  %2708 = inttoptr i64 %2707 to ptr
  %2709 = load i32, ptr %2708, align 4
  %2710 = zext i32 %2709 to i64
  %2711 = shl nuw nsw i64 %2710, 1
  %2712 = add nsw i64 %2711, %2692
  %2713 = add nsw i64 %2712, 8
  %2714 = inttoptr i64 %2712 to ptr
  %2715 = load i32, ptr %2714, align 4
  %2716 = lshr i32 %2715, 1
  %2717 = zext nneg i32 %2716 to i64
  br label %2744
2718:
  %2719 = add nsw i64 %2706, 8
  %2720 = shl i64 %2761, 2
  %2721 = add i64 %2719, %2720
  %2722 = inttoptr i64 %2721 to ptr
  %2723 = load i32, ptr %2722, align 4
  %2724 = zext i32 %2723 to i64
  br label %2763
2725:
  %2726 = xor i64 %2698, -2960836687051489901
  %2727 = zext i64 %2726 to i128
  %2728 = mul nuw i128 %2727, %176
  %2729 = lshr i128 %2728, 64
  %2730 = xor i128 %2729, %2728
  %2731 = trunc i128 %2730 to i64
  %2732 = and i64 %2731, 262128
  %2733 = add nsw i64 %99, %2732
  %2734 = inttoptr i64 %2733 to ptr
  %2735 = load i64, ptr %2734, align 8
  %2736 = shl nuw i64 %2698, 32
  %2737 = or disjoint i64 %2736, %2876
  %2738 = icmp eq i64 %2735, %2737
  br i1 %2738, label %2739, label %2766
2739:
  %2740 = add i64 %2733, 8
  %2741 = inttoptr i64 %2740 to ptr
  %2742 = load i64, ptr %2741, align 8
  br label %2763
2743:
  br i1 %163, label %2725, label %2703
2744:
  %2745 = phi i64 [ 0, %2704 ], [ %2758, %2757 ]
  %2746 = shl nsw i64 %2745, 2
  %2747 = add nsw i64 %2713, %2746
  %2748 = inttoptr i64 %2747 to ptr
  %2749 = load <8 x i32>, ptr %2748, align 4
  %2750 = icmp eq <8 x i32> %2749, %2331
  %2751 = bitcast <8 x i1> %2750 to i8
  %2752 = icmp eq i8 %2751, 0
  br i1 %2752, label %2757, label %2753
2753:
  %2754 = tail call i8 @llvm.cttz.i8(i8 %2751, i1 true)
  %2755 = zext nneg i8 %2754 to i64
  %2756 = or disjoint i64 %2745, %2755
  br label %2760
2757:
  %2758 = add nuw nsw i64 %2745, 8
  %2759 = icmp samesign ult i64 %2758, %2717
  br i1 %2759, label %2744, label %2760
2760:
  %2761 = phi i64 [ %2756, %2753 ], [ %2758, %2757 ]
  %2762 = icmp slt i64 %2761, %2717
  br i1 %2762, label %2718, label %2763
2763:
  %2764 = phi i64 [ %2876, %2760 ], [ %2742, %2739 ], [ %2724, %2718 ]
  %2765 = icmp eq i64 %2764, 0
  br i1 %2765, label %2766, label %2768
2766:
  call fastcc void @6(ptr %44, i64 %1, i64 %2876, i64 %2698)
  %2767 = load i64, ptr %44, align 8
  br label %2768
2768:
  %2769 = phi i64 [ %2876, %2688 ], [ %2764, %2763 ], [ %2767, %2766 ], [ %2876, %2703 ]
  %2770 = icmp eq i64 %2690, 0
  br i1 %2770, label %2660, label %2332
2771:
  br i1 %163, label %2801, label %2772
2772:
  %2773 = and i32 %2875, 1
  %2774 = icmp ne i32 %2773, 0
  %2775 = and i64 %2876, 254
  %2776 = icmp samesign ult i64 %2775, 14
  %2777 = select i1 %2774, i1 true, i1 %2776
  br i1 %2777, label %2843, label %2778
2778:
  %2779 = shl nuw nsw i64 %205, 1
  %2780 = add nsw i64 %2779, %194
  %2781 = add i64 %2780, 4
  %2782 = inttoptr i64 %2781 to ptr
  %2783 = load i32, ptr %2782, align 4
  %2784 = zext i32 %2783 to i64
  %2785 = shl nuw nsw i64 %2784, 1
  %2786 = add nsw i64 %2785, %194
  %2787 = add nsw i64 %2786, 8
  %2788 = inttoptr i64 %2786 to ptr
  %2789 = load i32, ptr %2788, align 4
  %2790 = lshr i32 %2789, 1
  %2791 = zext nneg i32 %2790 to i64
  %2792 = insertelement <8 x i32> poison, i32 %2875, i64 0
  %2793 = shufflevector <8 x i32> %2792, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2819
2794:
  %2795 = add nsw i64 %2780, 8
  %2796 = shl i64 %2836, 2
  %2797 = add i64 %2795, %2796
  %2798 = inttoptr i64 %2797 to ptr
  %2799 = load i32, ptr %2798, align 4
  %2800 = zext i32 %2799 to i64
  br label %2838
2801:
  %2802 = xor i64 %205, -2960836687051489901
  %2803 = zext i64 %2802 to i128
  %2804 = mul nuw i128 %2803, %176
  %2805 = lshr i128 %2804, 64
  %2806 = xor i128 %2805, %2804
  %2807 = trunc i128 %2806 to i64
  %2808 = and i64 %2807, 262128
  %2809 = add nsw i64 %99, %2808
  %2810 = inttoptr i64 %2809 to ptr
  %2811 = load i64, ptr %2810, align 8
  %2812 = shl nuw i64 %205, 32
  %2813 = or disjoint i64 %2812, %2876
  %2814 = icmp eq i64 %2811, %2813
  br i1 %2814, label %2815, label %2841
2815:
  %2816 = add i64 %2809, 8
  %2817 = inttoptr i64 %2816 to ptr
  %2818 = load i64, ptr %2817, align 8
  br label %2838
2819:
  %2820 = phi i64 [ 0, %2778 ], [ %2833, %2832 ]
  %2821 = shl nsw i64 %2820, 2
  %2822 = add nsw i64 %2787, %2821
  %2823 = inttoptr i64 %2822 to ptr
  %2824 = load <8 x i32>, ptr %2823, align 4
  %2825 = icmp eq <8 x i32> %2824, %2793
  %2826 = bitcast <8 x i1> %2825 to i8
  %2827 = icmp eq i8 %2826, 0
  br i1 %2827, label %2832, label %2828
2828:
  %2829 = tail call i8 @llvm.cttz.i8(i8 %2826, i1 true)
  %2830 = zext nneg i8 %2829 to i64
  %2831 = or disjoint i64 %2820, %2830
  br label %2835
2832:
  %2833 = add nuw nsw i64 %2820, 8
  %2834 = icmp samesign ult i64 %2833, %2791
  br i1 %2834, label %2819, label %2835
2835:
  %2836 = phi i64 [ %2831, %2828 ], [ %2833, %2832 ]
  %2837 = icmp slt i64 %2836, %2791
  br i1 %2837, label %2794, label %2838
2838:
  %2839 = phi i64 [ %2876, %2835 ], [ %2818, %2815 ], [ %2800, %2794 ]
  %2840 = icmp eq i64 %2839, 0
  br i1 %2840, label %2841, label %2843
2841:
  call fastcc void @6(ptr %54, i64 %1, i64 %2876, i64 %205)
  %2842 = load i64, ptr %54, align 8
  br label %2843
2843:
  %2844 = phi i64 [ %2876, %201 ], [ %2839, %2838 ], [ %2842, %2841 ], [ %2876, %2772 ]
  %2845 = shl nuw i64 %2881, 32
  %2846 = or i64 %2844, %2845
  br label %2851
2847:
  %2848 = phi i64 [ %2687, %2686 ], [ %2317, %2685 ]
  %2849 = shl i64 %2848, 32
  %2850 = or i64 %2849, %2678
  br label %2851
2851:
  %2852 = phi i64 [ %1415, %1409 ], [ %2846, %2843 ], [ %2850, %2847 ]
  %2853 = load i64, ptr %101, align 8
  %2854 = icmp eq i64 %2853, 0
  br i1 %2854, label %2855, label %5474
2855:
  store i64 %187, ptr %184, align 8
  %2856 = add i64 %183, 8
  %2857 = inttoptr i64 %2856 to ptr
  store i64 %2852, ptr %2857, align 8
  br label %5474
2858:
  %2859 = phi i64 [ %5475, %5474 ], [ %2885, %2882 ], [ %5468, %5471 ], [ %5468, %5467 ], [ 0, %3970 ], [ 0, %3962 ]
  %2860 = lshr i64 %2859, 32
  %2861 = trunc nuw i64 %2860 to i32
  store i32 %2861, ptr %2879, align 4
  br label %2862
2862:
  %2863 = icmp eq i64 %4, %2871
  br i1 %2863, label %10824, label %2869
2864:
  %2865 = icmp eq i64 %4, %2871
  br i1 %2865, label %5479, label %2866
2866:
  %2867 = phi i1 [ true, %2864 ], [ false, %112 ]
  %2868 = phi i64 [ %2871, %2864 ], [ 0, %112 ]
  br label %2869
2869:
  %2870 = phi i64 [ %2871, %2862 ], [ %2868, %2866 ]
  %2871 = add nuw nsw i64 %2870, 1
  %2872 = mul nsw i64 %2870, %3
  %2873 = add i64 %119, %2872
  %2874 = inttoptr i64 %2873 to ptr
  %2875 = load i32, ptr %2874, align 4
  %2876 = zext i32 %2875 to i64
  %2877 = mul nsw i64 %2870, %111
  %2878 = add i64 %2877, %63
  %2879 = inttoptr i64 %2878 to ptr
  %2880 = load i32, ptr %2879, align 4
  %2881 = zext i32 %2880 to i64
  br i1 %120, label %132, label %124
2882:
  %2883 = add i64 %155, 8
  %2884 = inttoptr i64 %2883 to ptr
  %2885 = load i64, ptr %2884, align 8
  br label %2858
2886:
  %2887 = shl nuw nsw i64 %2881, 1
  %2888 = add nsw i64 %138, %2887
  %2889 = inttoptr i64 %2888 to ptr
  %2890 = load i32, ptr %2889, align 4
  %2891 = and i32 %2890, -2
  %2892 = icmp eq i32 %2891, 2
  br i1 %2892, label %2893, label %2902
2893:
  %2894 = add nsw i64 %2888, 8
  %2895 = inttoptr i64 %2894 to ptr
  %2896 = load i32, ptr %2895, align 4
  %2897 = zext i32 %2896 to i64
  store i64 0, ptr %43, align 8
  %2898 = add i64 %138, 376
  %2899 = inttoptr i64 %2898 to ptr
  %2900 = load i64, ptr %2899, align 8
  %2901 = icmp eq i64 %2900, %2897
  br i1 %2901, label %5459, label %5385
2902:
  %2903 = and i64 %144, 7
  %2904 = icmp eq i64 %2903, 4
  br i1 %2904, label %2905, label %4038
2905:
  %2906 = shl nuw nsw i64 %144, 1
  %2907 = add nsw i64 %2906, %138
  %2908 = inttoptr i64 %2907 to ptr
  %2909 = load i32, ptr %2908, align 4
  %2910 = lshr i32 %2909, 1
  %2911 = icmp eq i32 %2910, 0
  br i1 %2911, label %4038, label %2912
2912:
  %2913 = zext nneg i32 %2910 to i64
  %2914 = add i64 %2907, 4
  %2915 = inttoptr i64 %2914 to ptr
  %2916 = load i32, ptr %2915, align 4
  %2917 = zext i32 %2916 to i64
  %2918 = shl nuw nsw i64 %2917, 1
  %2919 = shl nuw nsw i64 %2913, 2
  %2920 = add i64 %140, %2919
  %2921 = add i64 %2920, %2918
  %2922 = inttoptr i64 %2921 to ptr
  %2923 = load i32, ptr %2922, align 4
  %2924 = and i32 %2923, 3
  %2925 = icmp eq i32 %2924, 0
  br i1 %2925, label %4038, label %2926
2926:
  store i64 0, ptr %42, align 8
  %2927 = xor i64 %2917, -7046029254386353131
  %2928 = xor i64 %2881, -2960836687051489901
  %2929 = zext i64 %2927 to i128
  %2930 = zext i64 %2928 to i128
  %2931 = mul nuw i128 %2929, %2930
  %2932 = lshr i128 %2931, 64
  %2933 = xor i128 %2932, %2931
  %2934 = trunc i128 %2933 to i64
  %2935 = and i64 %2934, 524272
  %2936 = add nsw i64 %2935, %98
  %2937 = inttoptr i64 %2936 to ptr
  %2938 = load i64, ptr %2937, align 8
  %2939 = shl nuw i64 %2881, 32
  %2940 = or disjoint i64 %2939, %2917
  %2941 = icmp eq i64 %2938, %2940
  br i1 %2941, label %3505, label %3509
2942:
  %2943 = load i64, ptr %56, align 8
  %2944 = shl i64 %3971, 1
  %2945 = and i64 %2944, 8589934590
  %2946 = load i64, ptr %62, align 8
  %2947 = lshr i64 %3971, 31
  %2948 = and i64 %2947, 8589934590
  %2949 = add nsw i64 %2943, %2948
  %2950 = inttoptr i64 %2949 to ptr
  %2951 = load i32, ptr %2950, align 4
  %2952 = lshr i32 %2951, 1
  %2953 = zext nneg i32 %2952 to i64
  %2954 = add nsw i64 %2949, 8
  %2955 = add nuw nsw i64 %2953, 7
  %2956 = lshr i64 %2955, 3
  %2957 = icmp eq i64 %2956, 0
  br i1 %2957, label %3974, label %3989
2958:
  %2959 = phi i64 [ 0, %2961 ], [ %3469, %3461 ]
  %2960 = icmp eq i64 %4004, %3984
  br i1 %2960, label %3471, label %4001
2961:
  %2962 = icmp slt i64 %4002, 1
  br i1 %2962, label %2958, label %2963
2963:
  %2964 = add i64 %4005, %3986
  %2965 = inttoptr i64 %2964 to ptr
  br label %4007
2966:
  %2967 = add i64 %4020, 4
  %2968 = inttoptr i64 %2967 to ptr
  %2969 = load i32, ptr %2968, align 4
  %2970 = zext i32 %2969 to i64
  %2971 = shl nuw nsw i64 %2970, 1
  %2972 = shl i64 %3058, 2
  %2973 = add i64 %4018, 8
  %2974 = add i64 %2973, %2972
  %2975 = add i64 %2974, %2971
  %2976 = inttoptr i64 %2975 to ptr
  %2977 = load i32, ptr %2976, align 4
  br label %2978
2978:
  %2979 = phi i32 [ %2977, %2966 ], [ %4017, %3057 ]
  %2980 = add i64 %3987, %4018
  %2981 = inttoptr i64 %2980 to ptr
  %2982 = load i32, ptr %2981, align 4
  %2983 = zext i32 %2982 to i64
  %2984 = shl nuw nsw i64 %2983, 1
  %2985 = add nsw i64 %2984, %4018
  %2986 = add nsw i64 %2985, 8
  %2987 = inttoptr i64 %2985 to ptr
  %2988 = load i32, ptr %2987, align 4
  %2989 = lshr i32 %2988, 1
  %2990 = zext nneg i32 %2989 to i64
  %2991 = icmp ult i32 %2988, 258
  br i1 %2991, label %2992, label %3011
2992:
  %2993 = insertelement <8 x i32> poison, i32 %2979, i64 0
  %2994 = shufflevector <8 x i32> %2993, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2995
2995:
  %2996 = phi i64 [ %3009, %3008 ], [ 0, %2992 ]
  %2997 = shl nsw i64 %2996, 2
  %2998 = add nsw i64 %2997, %2986
  %2999 = inttoptr i64 %2998 to ptr
  %3000 = load <8 x i32>, ptr %2999, align 4
  %3001 = icmp eq <8 x i32> %3000, %2994
  %3002 = bitcast <8 x i1> %3001 to i8
  %3003 = icmp eq i8 %3002, 0
  br i1 %3003, label %3008, label %3004
3004:
  %3005 = tail call i8 @llvm.cttz.i8(i8 %3002, i1 true)
  %3006 = zext nneg i8 %3005 to i64
  %3007 = or disjoint i64 %2996, %3006
  br label %3023
3008:
  %3009 = add nuw nsw i64 %2996, 8
  %3010 = icmp samesign ult i64 %3009, %2990
  br i1 %3010, label %2995, label %3023
3011:
  %3012 = zext i32 %2979 to i64
  %3013 = load i64, ptr %101, align 8
  store i64 0, ptr %9, align 8
  call fastcc void @4(ptr %9, i64 %1, i64 %2986, i64 %2990, i64 %3012)
  %3014 = load i64, ptr %9, align 8
  store i64 %3013, ptr %101, align 8
  %3015 = icmp slt i64 %3014, %2990
  br i1 %3015, label %3016, label %3022
3016:
  %3017 = shl i64 %3014, 2
  %3018 = add i64 %3017, %2986
  %3019 = inttoptr i64 %3018 to ptr
  %3020 = load i32, ptr %3019, align 4
  %3021 = icmp eq i32 %2979, %3020
  br i1 %3021, label %3027, label %3022
3022:
  br label %3027
3023:
  %3024 = phi i64 [ %3007, %3004 ], [ %3009, %3008 ]
  %3025 = icmp slt i64 %3024, %2990
  %3026 = select i1 %3025, i64 %3024, i64 -1
  br label %3027
3027:
  %3028 = phi i64 [ %3026, %3023 ], [ -1, %3022 ], [ %3014, %3016 ]
  %3029 = tail call i64 @llvm.smax.i64(i64 %3028, i64 0)
  %3030 = load i64, ptr %56, align 8
  %3031 = shl i64 %3029, 2
  %3032 = add i64 %3988, %3031
  %3033 = add i64 %3032, %3030
  %3034 = inttoptr i64 %3033 to ptr
  %3035 = load i32, ptr %3034, align 4
  %3036 = zext i32 %3035 to i64
  store i64 0, ptr %39, align 8
  %3037 = add i64 %3030, 376
  %3038 = inttoptr i64 %3037 to ptr
  %3039 = load i64, ptr %3038, align 8
  %3040 = icmp eq i64 %3039, %4016
  br i1 %3040, label %4028, label %3060
3041:
  %3042 = phi i64 [ 0, %4007 ], [ %3055, %3054 ]
  %3043 = shl nsw i64 %3042, 2
  %3044 = add nsw i64 %4021, %3043
  %3045 = inttoptr i64 %3044 to ptr
  %3046 = load <8 x i32>, ptr %3045, align 4
  %3047 = icmp eq <8 x i32> %3046, %4027
  %3048 = bitcast <8 x i1> %3047 to i8
  %3049 = icmp eq i8 %3048, 0
  br i1 %3049, label %3054, label %3050
3050:
  %3051 = tail call i8 @llvm.cttz.i8(i8 %3048, i1 true)
  %3052 = zext nneg i8 %3051 to i64
  %3053 = or disjoint i64 %3042, %3052
  br label %3057
3054:
  %3055 = add nuw nsw i64 %3042, 8
  %3056 = icmp samesign ult i64 %3055, %4025
  br i1 %3056, label %3041, label %3057
3057:
  %3058 = phi i64 [ %3053, %3050 ], [ %3055, %3054 ]
  %3059 = icmp slt i64 %3058, %4025
  br i1 %3059, label %2966, label %2978
3060:
  %3061 = and i64 %3036, 3
  %3062 = icmp eq i64 %3061, 0
  br i1 %3062, label %3091, label %3063
3063:
  %3064 = and i32 %3035, 1
  %3065 = icmp ne i32 %3064, 0
  %3066 = and i64 %3036, 254
  %3067 = icmp samesign ult i64 %3066, 14
  %3068 = select i1 %3065, i1 true, i1 %3067
  br i1 %3068, label %4028, label %3069
3069:
  %3070 = add nsw i64 %3030, %4019
  %3071 = add i64 %3070, 4
  %3072 = inttoptr i64 %3071 to ptr
  %3073 = load i32, ptr %3072, align 4
  %3074 = zext i32 %3073 to i64
  %3075 = shl nuw nsw i64 %3074, 1
  %3076 = add nsw i64 %3075, %3030
  %3077 = add nsw i64 %3076, 8
  %3078 = inttoptr i64 %3076 to ptr
  %3079 = load i32, ptr %3078, align 4
  %3080 = lshr i32 %3079, 1
  %3081 = zext nneg i32 %3080 to i64
  %3082 = insertelement <8 x i32> poison, i32 %3035, i64 0
  %3083 = shufflevector <8 x i32> %3082, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %3111
3084:
  %3085 = add nsw i64 %3070, 8
  %3086 = shl i64 %3128, 2
  %3087 = add i64 %3085, %3086
  %3088 = inttoptr i64 %3087 to ptr
  %3089 = load i32, ptr %3088, align 4
  %3090 = zext i32 %3089 to i64
  br label %3130
3091:
  %3092 = xor i64 %3036, -7046029254386353131
  %3093 = xor i64 %4016, -2960836687051489901
  %3094 = zext i64 %3092 to i128
  %3095 = zext i64 %3093 to i128
  %3096 = mul nuw i128 %3094, %3095
  %3097 = lshr i128 %3096, 64
  %3098 = xor i128 %3097, %3096
  %3099 = trunc i128 %3098 to i64
  %3100 = and i64 %3099, 262128
  %3101 = add nsw i64 %99, %3100
  %3102 = inttoptr i64 %3101 to ptr
  %3103 = load i64, ptr %3102, align 8
  %3104 = shl nuw i64 %4016, 32
  %3105 = or disjoint i64 %3104, %3036
  %3106 = icmp eq i64 %3103, %3105
  br i1 %3106, label %3107, label %3133
3107:
  %3108 = add i64 %3101, 8
  %3109 = inttoptr i64 %3108 to ptr
  %3110 = load i64, ptr %3109, align 8
  br label %3130
3111:
  %3112 = phi i64 [ 0, %3069 ], [ %3125, %3124 ]
  %3113 = shl nsw i64 %3112, 2
  %3114 = add nsw i64 %3077, %3113
  %3115 = inttoptr i64 %3114 to ptr
  %3116 = load <8 x i32>, ptr %3115, align 4
  %3117 = icmp eq <8 x i32> %3116, %3083
  %3118 = bitcast <8 x i1> %3117 to i8
  %3119 = icmp eq i8 %3118, 0
  br i1 %3119, label %3124, label %3120
3120:
  %3121 = tail call i8 @llvm.cttz.i8(i8 %3118, i1 true)
  %3122 = zext nneg i8 %3121 to i64
  %3123 = or disjoint i64 %3112, %3122
  br label %3127
3124:
  %3125 = add nuw nsw i64 %3112, 8
  %3126 = icmp samesign ult i64 %3125, %3081
  br i1 %3126, label %3111, label %3127
3127:
  %3128 = phi i64 [ %3123, %3120 ], [ %3125, %3124 ]
  %3129 = icmp slt i64 %3128, %3081
  br i1 %3129, label %3084, label %3130
3130:
  %3131 = phi i64 [ %3036, %3127 ], [ %3110, %3107 ], [ %3090, %3084 ]
  %3132 = icmp eq i64 %3131, 0
  br i1 %3132, label %3133, label %4028
3133:
  call fastcc void @6(ptr %39, i64 %1, i64 %3036, i64 %4016)
  %3134 = load i64, ptr %39, align 8
  br label %4028
3135:
  %3136 = load i64, ptr %101, align 8
  %3137 = icmp eq i64 %4029, %4009
  br i1 %3137, label %3456, label %3138
3138:
  %3139 = phi i64 [ %3351, %3389 ], [ %3136, %3135 ]
  %3140 = phi i64 [ %3393, %3389 ], [ %4029, %3135 ]
  %3141 = phi i64 [ %3392, %3389 ], [ %4009, %3135 ]
  %3142 = and i64 %3140, 1
  %3143 = and i64 %3142, %3141
  %3144 = icmp eq i64 %3143, 0
  br i1 %3144, label %3151, label %3145
3145:
  %3146 = shl i64 %3140, 32
  %3147 = ashr i64 %3146, 33
  %3148 = shl i64 %3141, 32
  %3149 = ashr i64 %3148, 33
  %3150 = sub nsw i64 %3147, %3149
  br label %3457
3151:
  %3152 = icmp ne i64 %3142, 0
  %3153 = and i64 %3140, 255
  %3154 = icmp eq i64 %3153, 10
  %3155 = or i1 %3152, %3154
  %3156 = and i64 %3140, 2
  %3157 = icmp eq i64 %3156, 0
  %3158 = select i1 %3157, i64 4, i64 255
  %3159 = and i64 %3158, %3140
  %3160 = select i1 %3155, i64 1, i64 %3159
  %3161 = and i64 %3141, 1
  %3162 = icmp ne i64 %3161, 0
  %3163 = and i64 %3141, 255
  %3164 = icmp eq i64 %3163, 10
  %3165 = or i1 %3162, %3164
  %3166 = and i64 %3141, 2
  %3167 = icmp eq i64 %3166, 0
  %3168 = select i1 %3167, i64 4, i64 255
  %3169 = and i64 %3168, %3141
  %3170 = select i1 %3165, i64 1, i64 %3169
  %3171 = icmp ne i64 %3160, %3170
  %3172 = icmp eq i64 %3160, 1
  %3173 = or i1 %3172, %3171
  br i1 %3173, label %3174, label %3225
3174:
  %3175 = icmp eq i64 %3160, %3170
  %3176 = icmp eq i64 %3160, 14
  %3177 = or i1 %3176, %3175
  %3178 = icmp eq i64 %3170, 14
  %3179 = or i1 %3178, %3177
  br i1 %3179, label %3182, label %3180
3180:
  %3181 = or i64 %3139, 1
  store i64 %3181, ptr %101, align 8
  br label %3182
3182:
  %3183 = phi i64 [ %3139, %3174 ], [ %3181, %3180 ]
  br i1 %3172, label %3189, label %3184
3184:
  %3185 = icmp samesign ult i64 %3160, 7
  br i1 %3185, label %3186, label %3189
3186:
  %3187 = getelementptr inbounds nuw i64, ptr @1, i64 %3160
  %3188 = load i64, ptr %3187, align 8
  br label %3189
3189:
  %3190 = phi i64 [ %3188, %3186 ], [ 2, %3182 ], [ 0, %3184 ]
  %3191 = icmp eq i64 %3170, 1
  br i1 %3191, label %3399, label %3394
3192:
  br i1 %3172, label %3198, label %3193
3193:
  %3194 = icmp samesign ult i64 %3160, 7
  br i1 %3194, label %3195, label %3198
3195:
  %3196 = getelementptr inbounds nuw i64, ptr @1, i64 %3160
  %3197 = load i64, ptr %3196, align 8
  br label %3198
3198:
  %3199 = phi i64 [ %3197, %3195 ], [ 2, %3192 ], [ 0, %3193 ]
  br i1 %3191, label %3407, label %3402
3200:
  br i1 %3172, label %3222, label %3225
3201:
  %3202 = shl i64 %3140, 32
  %3203 = ashr i64 %3202, 33
  br label %3223
3204:
  %3205 = ashr i64 %3140, 32
  %3206 = icmp eq i64 %3205, 0
  br i1 %3206, label %3207, label %3223
3207:
  %3208 = load i64, ptr %56, align 8
  %3209 = add i64 %3208, 200
  %3210 = inttoptr i64 %3209 to ptr
  %3211 = load i64, ptr %3210, align 8
  %3212 = lshr i64 %3140, 8
  %3213 = xor i64 %3212, -1
  %3214 = shl nsw i64 %3213, 3
  %3215 = add i64 %3211, %3214
  %3216 = inttoptr i64 %3215 to ptr
  %3217 = load i64, ptr %3216, align 8
  %3218 = add nsw i64 %3217, 40
  %3219 = inttoptr i64 %3218 to ptr
  %3220 = load i32, ptr %3219, align 4
  %3221 = sext i32 %3220 to i64
  br label %3223
3222:
  br i1 %3152, label %3201, label %3204
3223:
  %3224 = phi i64 [ %3203, %3201 ], [ %3221, %3207 ], [ %3205, %3204 ]
  br i1 %3162, label %3410, label %3413
3225:
  %3226 = phi i64 [ %3183, %3200 ], [ %3139, %3151 ]
  br i1 %3157, label %3229, label %3227
3227:
  %3228 = sub nsw i64 %3140, %3141
  br label %3457
3229:
  %3230 = icmp eq i64 %3160, 4
  %3231 = load i64, ptr %56, align 8
  %3232 = shl nsw i64 %3140, 1
  br i1 %3230, label %3235, label %3233
3233:
  %3234 = shl nsw i64 %3141, 1
  br label %3348
3235:
  %3236 = add i64 %3231, 4
  %3237 = add i64 %3236, %3232
  %3238 = inttoptr i64 %3237 to ptr
  %3239 = load i32, ptr %3238, align 4
  %3240 = shl nsw i64 %3141, 1
  %3241 = add i64 %3236, %3240
  %3242 = inttoptr i64 %3241 to ptr
  %3243 = load i32, ptr %3242, align 4
  %3244 = icmp eq i32 %3239, %3243
  br i1 %3244, label %3348, label %3245
3245:
  %3246 = add nsw i64 %3231, %3232
  %3247 = add i64 %3246, 4
  %3248 = inttoptr i64 %3247 to ptr
  %3249 = load i32, ptr %3248, align 4
  %3250 = zext i32 %3249 to i64
  %3251 = shl nuw nsw i64 %3250, 1
  %3252 = add nsw i64 %3251, %3231
  %3253 = add i64 %3252, 4
  %3254 = inttoptr i64 %3253 to ptr
  %3255 = load i32, ptr %3254, align 4
  %3256 = add nsw i64 %3231, %3240
  %3257 = add i64 %3256, 4
  %3258 = inttoptr i64 %3257 to ptr
  %3259 = load i32, ptr %3258, align 4
  %3260 = zext i32 %3259 to i64
  %3261 = shl nuw nsw i64 %3260, 1
  %3262 = add nsw i64 %3261, %3231
  %3263 = add i64 %3262, 4
  %3264 = inttoptr i64 %3263 to ptr
  %3265 = load i32, ptr %3264, align 4
  %3266 = icmp eq i32 %3265, 6
  %3267 = icmp eq i32 %3255, 6
  %3268 = and i1 %3267, %3266
  br i1 %3268, label %3348, label %3269
3269:
  %3270 = inttoptr i64 %3262 to ptr
  %3271 = load i32, ptr %3270, align 4
  %3272 = icmp ult i32 %3271, 2
  br i1 %3272, label %3307, label %3273
3273:
  %3274 = and i64 %3140, 5
  %3275 = icmp eq i64 %3274, 4
  br i1 %3275, label %3276, label %3290
3276:
  %3277 = inttoptr i64 %3246 to ptr
  %3278 = load i32, ptr %3277, align 4
  %3279 = and i32 %3278, 1
  %3280 = icmp eq i32 %3279, 0
  br i1 %3280, label %3290, label %3281
3281:
  %3282 = xor i32 %3278, %3271
  %3283 = icmp ult i32 %3282, 2
  br i1 %3283, label %3284, label %3307
3284:
  %3285 = add nsw i64 %3262, 8
  %3286 = inttoptr i64 %3285 to ptr
  %3287 = load i32, ptr %3286, align 4
  %3288 = and i32 %3287, 1
  %3289 = icmp eq i32 %3288, 0
  br i1 %3289, label %3345, label %3307
3290:
  %3291 = add nsw i64 %3252, 8
  %3292 = inttoptr i64 %3291 to ptr
  %3293 = load i32, ptr %3292, align 4
  %3294 = zext i32 %3293 to i64
  %3295 = and i32 %3293, 1
  %3296 = icmp ne i32 %3295, 0
  %3297 = and i64 %3294, 255
  %3298 = icmp eq i64 %3297, 10
  %3299 = or i1 %3296, %3298
  br i1 %3299, label %3307, label %3300
3300:
  %3301 = and i32 %3293, 2
  %3302 = icmp eq i32 %3301, 0
  %3303 = select i1 %3302, i64 4, i64 254
  %3304 = and i64 %3303, %3294
  %3305 = icmp ne i64 %3304, 6
  %3306 = or i1 %3305, %3266
  br i1 %3306, label %3307, label %3345
3307:
  %3308 = inttoptr i64 %3252 to ptr
  %3309 = load i32, ptr %3308, align 4
  %3310 = icmp ult i32 %3309, 2
  br i1 %3310, label %3348, label %3311
3311:
  %3312 = and i64 %3141, 7
  %3313 = icmp eq i64 %3312, 4
  br i1 %3313, label %3314, label %3328
3314:
  %3315 = inttoptr i64 %3256 to ptr
  %3316 = load i32, ptr %3315, align 4
  %3317 = and i32 %3316, 1
  %3318 = icmp eq i32 %3317, 0
  br i1 %3318, label %3328, label %3319
3319:
  %3320 = xor i32 %3316, %3309
  %3321 = icmp ult i32 %3320, 2
  br i1 %3321, label %3322, label %3348
3322:
  %3323 = add nsw i64 %3252, 8
  %3324 = inttoptr i64 %3323 to ptr
  %3325 = load i32, ptr %3324, align 4
  %3326 = and i32 %3325, 1
  %3327 = icmp eq i32 %3326, 0
  br i1 %3327, label %3345, label %3348
3328:
  %3329 = add nsw i64 %3262, 8
  %3330 = inttoptr i64 %3329 to ptr
  %3331 = load i32, ptr %3330, align 4
  %3332 = zext i32 %3331 to i64
  %3333 = and i32 %3331, 1
  %3334 = icmp ne i32 %3333, 0
  %3335 = and i64 %3332, 255
  %3336 = icmp eq i64 %3335, 10
  %3337 = or i1 %3334, %3336
  br i1 %3337, label %3348, label %3338
3338:
  %3339 = and i32 %3331, 2
  %3340 = icmp eq i32 %3339, 0
  %3341 = select i1 %3340, i64 4, i64 254
  %3342 = and i64 %3341, %3332
  %3343 = icmp eq i64 %3342, 6
  br i1 %3343, label %3344, label %3348
3344:
  br i1 %3267, label %3348, label %3345
3345:
  %3346 = or i64 %3226, 1
  store i64 %3346, ptr %101, align 8
  %3347 = load i64, ptr %56, align 8
  br label %3348
3348:
  %3349 = phi i64 [ %3234, %3233 ], [ %3240, %3328 ], [ %3240, %3338 ], [ %3240, %3307 ], [ %3240, %3319 ], [ %3240, %3245 ], [ %3240, %3344 ], [ %3240, %3345 ], [ %3240, %3235 ], [ %3240, %3322 ]
  %3350 = phi i64 [ %3231, %3233 ], [ %3231, %3328 ], [ %3231, %3338 ], [ %3231, %3307 ], [ %3231, %3319 ], [ %3231, %3245 ], [ %3231, %3344 ], [ %3347, %3345 ], [ %3231, %3235 ], [ %3231, %3322 ]
  %3351 = phi i64 [ %3226, %3233 ], [ %3226, %3328 ], [ %3226, %3338 ], [ %3226, %3307 ], [ %3226, %3319 ], [ %3226, %3245 ], [ %3226, %3344 ], [ %3346, %3345 ], [ %3226, %3235 ], [ %3226, %3322 ]
  %3352 = phi i1 [ false, %3233 ], [ true, %3328 ], [ true, %3338 ], [ true, %3307 ], [ true, %3319 ], [ true, %3245 ], [ true, %3344 ], [ true, %3345 ], [ false, %3235 ], [ true, %3322 ]
  %3353 = add nsw i64 %3350, %3232
  %3354 = inttoptr i64 %3353 to ptr
  %3355 = load i32, ptr %3354, align 4
  %3356 = lshr i32 %3355, 1
  %3357 = zext nneg i32 %3356 to i64
  %3358 = add nsw i64 %3350, %3349
  %3359 = inttoptr i64 %3358 to ptr
  %3360 = load i32, ptr %3359, align 4
  %3361 = lshr i32 %3360, 1
  %3362 = icmp eq i32 %3356, %3361
  br i1 %3362, label %3366, label %3363
3363:
  %3364 = zext nneg i32 %3361 to i64
  %3365 = sub nsw i64 %3357, %3364
  br label %3457
3366:
  br i1 %3352, label %3367, label %3375
3367:
  %3368 = add i64 %3353, 4
  %3369 = inttoptr i64 %3368 to ptr
  %3370 = load i32, ptr %3369, align 4
  %3371 = add i64 %3358, 4
  %3372 = inttoptr i64 %3371 to ptr
  %3373 = load i32, ptr %3372, align 4
  %3374 = icmp eq i32 %3370, %3373
  br i1 %3374, label %3456, label %3389
3375:
  %3376 = add nsw i64 %3353, 8
  %3377 = add nsw i64 %3358, 8
  br label %3434
3378:
  %3379 = sub nsw i64 %3140, %3141
  br label %3457
3380:
  %3381 = shl i64 %3454, 2
  %3382 = add i64 %3381, %3376
  %3383 = inttoptr i64 %3382 to ptr
  %3384 = load i32, ptr %3383, align 4
  %3385 = add i64 %3381, %3377
  %3386 = inttoptr i64 %3385 to ptr
  %3387 = load i32, ptr %3386, align 4
  %3388 = icmp eq i32 %3384, %3387
  br i1 %3388, label %3456, label %3389
3389:
  %3390 = phi i32 [ %3384, %3380 ], [ %3370, %3367 ]
  %3391 = phi i32 [ %3387, %3380 ], [ %3373, %3367 ]
  %3392 = zext i32 %3391 to i64
  %3393 = zext i32 %3390 to i64
  br label %3138
3394:
  %3395 = icmp samesign ult i64 %3170, 7
  br i1 %3395, label %3396, label %3399
3396:
  %3397 = getelementptr inbounds nuw i64, ptr @1, i64 %3170
  %3398 = load i64, ptr %3397, align 8
  br label %3399
3399:
  %3400 = phi i64 [ %3398, %3396 ], [ 2, %3189 ], [ 0, %3394 ]
  %3401 = icmp eq i64 %3190, %3400
  br i1 %3401, label %3200, label %3192
3402:
  %3403 = icmp samesign ult i64 %3170, 7
  br i1 %3403, label %3404, label %3407
3404:
  %3405 = getelementptr inbounds nuw i64, ptr @0, i64 %3170
  %3406 = load i64, ptr %3405, align 8
  br label %3407
3407:
  %3408 = phi i64 [ %3406, %3404 ], [ -2, %3198 ], [ 0, %3402 ]
  %3409 = add nsw i64 %3408, %3199
  br label %3457
3410:
  %3411 = shl i64 %3141, 32
  %3412 = ashr i64 %3411, 33
  br label %3431
3413:
  %3414 = ashr i64 %3141, 32
  %3415 = icmp eq i64 %3414, 0
  br i1 %3415, label %3416, label %3431
3416:
  %3417 = load i64, ptr %56, align 8
  %3418 = add i64 %3417, 200
  %3419 = inttoptr i64 %3418 to ptr
  %3420 = load i64, ptr %3419, align 8
  %3421 = lshr i64 %3141, 8
  %3422 = xor i64 %3421, -1
  %3423 = shl nsw i64 %3422, 3
  %3424 = add i64 %3420, %3423
  %3425 = inttoptr i64 %3424 to ptr
  %3426 = load i64, ptr %3425, align 8
  %3427 = add nsw i64 %3426, 40
  %3428 = inttoptr i64 %3427 to ptr
  %3429 = load i32, ptr %3428, align 4
  %3430 = sext i32 %3429 to i64
  br label %3431
3431:
  %3432 = phi i64 [ %3412, %3410 ], [ %3430, %3416 ], [ %3414, %3413 ]
  %3433 = sub nsw i64 %3224, %3432
  br label %3457
3434:
  %3435 = phi i64 [ 0, %3375 ], [ %3451, %3450 ]
  %3436 = shl nsw i64 %3435, 2
  %3437 = add nsw i64 %3436, %3376
  %3438 = add nsw i64 %3436, %3377
  %3439 = inttoptr i64 %3437 to ptr
  %3440 = load <8 x i32>, ptr %3439, align 4
  %3441 = inttoptr i64 %3438 to ptr
  %3442 = load <8 x i32>, ptr %3441, align 4
  %3443 = icmp ne <8 x i32> %3440, %3442
  %3444 = bitcast <8 x i1> %3443 to i8
  %3445 = icmp eq i8 %3444, 0
  br i1 %3445, label %3450, label %3446
3446:
  %3447 = tail call i8 @llvm.cttz.i8(i8 %3444, i1 true)
  %3448 = zext nneg i8 %3447 to i64
  %3449 = or disjoint i64 %3435, %3448
  br label %3453
3450:
  %3451 = add nuw nsw i64 %3435, 8
  %3452 = icmp samesign ult i64 %3451, %3357
  br i1 %3452, label %3434, label %3453
3453:
  %3454 = phi i64 [ %3449, %3446 ], [ %3451, %3450 ]
  %3455 = icmp slt i64 %3454, %3357
  br i1 %3455, label %3380, label %3378
3456:
  store i64 %3136, ptr %101, align 8
  br label %3461
3457:
  %3458 = phi i64 [ %3150, %3145 ], [ %3409, %3407 ], [ %3433, %3431 ], [ %3228, %3227 ], [ %3365, %3363 ], [ %3379, %3378 ]
  store i64 %3136, ptr %101, align 8
  %3459 = icmp slt i64 %3458, 0
  br i1 %3459, label %3460, label %3461
3460:
  br label %3461
3461:
  %3462 = phi i64 [ %4029, %3460 ], [ %4009, %3457 ], [ %4009, %3456 ]
  %3463 = phi i64 [ 0, %3460 ], [ %4008, %3457 ], [ %4008, %3456 ]
  %3464 = shl i64 %3463, 2
  %3465 = add i64 %3464, %2946
  %3466 = inttoptr i64 %3465 to ptr
  store i32 %4015, ptr %3466, align 4
  %3467 = icmp eq i64 %4029, %3462
  %3468 = zext i1 %3467 to i64
  %3469 = add nsw i64 %3463, %3468
  %3470 = icmp eq i64 %4011, %4002
  br i1 %3470, label %2958, label %4007
3471:
  %3472 = phi i64 [ 1, %4001 ], [ %2959, %2958 ]
  %3473 = load i64, ptr %56, align 8
  br label %3474
3474:
  %3475 = phi i64 [ %3977, %3974 ], [ %3473, %3471 ]
  %3476 = phi i64 [ %2953, %3974 ], [ %3472, %3471 ]
  %3477 = inttoptr i64 %2946 to ptr
  %3478 = load i32, ptr %3477, align 4
  %3479 = zext i32 %3478 to i64
  store i64 0, ptr %38, align 8
  %3480 = add i64 %3475, 376
  %3481 = inttoptr i64 %3480 to ptr
  %3482 = load i64, ptr %3481, align 8
  %3483 = icmp eq i64 %3482, %3479
  br i1 %3483, label %4031, label %3484
3484:
  %3485 = xor i64 %3479, -2960836687051489901
  %3486 = zext i64 %3485 to i128
  %3487 = mul nuw i128 %3486, %148
  %3488 = lshr i128 %3487, 64
  %3489 = xor i128 %3488, %3487
  %3490 = trunc i128 %3489 to i64
  %3491 = and i64 %3490, 262128
  %3492 = add nsw i64 %99, %3491
  %3493 = inttoptr i64 %3492 to ptr
  %3494 = load i64, ptr %3493, align 8
  %3495 = shl nuw i64 %3479, 32
  %3496 = or disjoint i64 %3495, %144
  %3497 = icmp eq i64 %3494, %3496
  br i1 %3497, label %3498, label %3503
3498:
  %3499 = add i64 %3492, 8
  %3500 = inttoptr i64 %3499 to ptr
  %3501 = load i64, ptr %3500, align 8
  %3502 = icmp eq i64 %3501, 0
  br i1 %3502, label %3503, label %4031
3503:
  call fastcc void @6(ptr %38, i64 %1, i64 %144, i64 %3479)
  %3504 = load i64, ptr %38, align 8
  br label %4031
3505:
  %3506 = add i64 %2936, 8
  %3507 = inttoptr i64 %3506 to ptr
  %3508 = load i64, ptr %3507, align 8
  br label %3970
3509:
  store i64 0, ptr %41, align 8
  %3510 = load i64, ptr %62, align 8
  %3511 = lshr i32 %2890, 1
  %3512 = icmp eq i32 %3511, 0
  br i1 %3512, label %3865, label %3513
3513:
  %3514 = zext nneg i32 %3511 to i64
  %3515 = add nuw nsw i64 %2887, 8
  %3516 = and i64 %2917, 3
  %3517 = icmp eq i64 %3516, 0
  %3518 = and i32 %2916, 1
  %3519 = icmp ne i32 %3518, 0
  %3520 = and i64 %2917, 254
  %3521 = icmp samesign ult i64 %3520, 14
  %3522 = select i1 %3519, i1 true, i1 %3521
  %3523 = insertelement <8 x i32> poison, i32 %2916, i64 0
  %3524 = shufflevector <8 x i32> %3523, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %3879
3525:
  %3526 = load i64, ptr %101, align 8
  %3527 = icmp eq i64 %3960, %3880
  br i1 %3527, label %3846, label %3528
3528:
  %3529 = phi i64 [ %3741, %3779 ], [ %3526, %3525 ]
  %3530 = phi i64 [ %3783, %3779 ], [ %3960, %3525 ]
  %3531 = phi i64 [ %3782, %3779 ], [ %3880, %3525 ]
  %3532 = and i64 %3530, 1
  %3533 = and i64 %3532, %3531
  %3534 = icmp eq i64 %3533, 0
  br i1 %3534, label %3541, label %3535
3535:
  %3536 = shl i64 %3530, 32
  %3537 = ashr i64 %3536, 33
  %3538 = shl i64 %3531, 32
  %3539 = ashr i64 %3538, 33
  %3540 = sub nsw i64 %3537, %3539
  br label %3847
3541:
  %3542 = icmp ne i64 %3532, 0
  %3543 = and i64 %3530, 255
  %3544 = icmp eq i64 %3543, 10
  %3545 = or i1 %3542, %3544
  %3546 = and i64 %3530, 2
  %3547 = icmp eq i64 %3546, 0
  %3548 = select i1 %3547, i64 4, i64 255
  %3549 = and i64 %3548, %3530
  %3550 = select i1 %3545, i64 1, i64 %3549
  %3551 = and i64 %3531, 1
  %3552 = icmp ne i64 %3551, 0
  %3553 = and i64 %3531, 255
  %3554 = icmp eq i64 %3553, 10
  %3555 = or i1 %3552, %3554
  %3556 = and i64 %3531, 2
  %3557 = icmp eq i64 %3556, 0
  %3558 = select i1 %3557, i64 4, i64 255
  %3559 = and i64 %3558, %3531
  %3560 = select i1 %3555, i64 1, i64 %3559
  %3561 = icmp ne i64 %3550, %3560
  %3562 = icmp eq i64 %3550, 1
  %3563 = or i1 %3562, %3561
  br i1 %3563, label %3564, label %3615
3564:
  %3565 = icmp eq i64 %3550, %3560
  %3566 = icmp eq i64 %3550, 14
  %3567 = or i1 %3566, %3565
  %3568 = icmp eq i64 %3560, 14
  %3569 = or i1 %3568, %3567
  br i1 %3569, label %3572, label %3570
3570:
  %3571 = or i64 %3529, 1
  store i64 %3571, ptr %101, align 8
  br label %3572
3572:
  %3573 = phi i64 [ %3529, %3564 ], [ %3571, %3570 ]
  br i1 %3562, label %3579, label %3574
3574:
  %3575 = icmp samesign ult i64 %3550, 7
  br i1 %3575, label %3576, label %3579
3576:
  %3577 = getelementptr inbounds nuw i64, ptr @1, i64 %3550
  %3578 = load i64, ptr %3577, align 8
  br label %3579
3579:
  %3580 = phi i64 [ %3578, %3576 ], [ 2, %3572 ], [ 0, %3574 ]
  %3581 = icmp eq i64 %3560, 1
  br i1 %3581, label %3789, label %3784
3582:
  br i1 %3562, label %3588, label %3583
3583:
  %3584 = icmp samesign ult i64 %3550, 7
  br i1 %3584, label %3585, label %3588
3585:
  %3586 = getelementptr inbounds nuw i64, ptr @1, i64 %3550
  %3587 = load i64, ptr %3586, align 8
  br label %3588
3588:
  %3589 = phi i64 [ %3587, %3585 ], [ 2, %3582 ], [ 0, %3583 ]
  br i1 %3581, label %3797, label %3792
3590:
  br i1 %3562, label %3612, label %3615
3591:
  %3592 = shl i64 %3530, 32
  %3593 = ashr i64 %3592, 33
  br label %3613
3594:
  %3595 = ashr i64 %3530, 32
  %3596 = icmp eq i64 %3595, 0
  br i1 %3596, label %3597, label %3613
3597:
  %3598 = load i64, ptr %56, align 8
  %3599 = add i64 %3598, 200
  %3600 = inttoptr i64 %3599 to ptr
  %3601 = load i64, ptr %3600, align 8
  %3602 = lshr i64 %3530, 8
  %3603 = xor i64 %3602, -1
  %3604 = shl nsw i64 %3603, 3
  %3605 = add i64 %3601, %3604
  %3606 = inttoptr i64 %3605 to ptr
  %3607 = load i64, ptr %3606, align 8
  %3608 = add nsw i64 %3607, 40
  %3609 = inttoptr i64 %3608 to ptr
  %3610 = load i32, ptr %3609, align 4
  %3611 = sext i32 %3610 to i64
  br label %3613
3612:
  br i1 %3542, label %3591, label %3594
3613:
  %3614 = phi i64 [ %3593, %3591 ], [ %3611, %3597 ], [ %3595, %3594 ]
  br i1 %3552, label %3800, label %3803
3615:
  %3616 = phi i64 [ %3573, %3590 ], [ %3529, %3541 ]
  br i1 %3547, label %3619, label %3617
3617:
  %3618 = sub nsw i64 %3530, %3531
  br label %3847
3619:
  %3620 = icmp eq i64 %3550, 4
  %3621 = load i64, ptr %56, align 8
  %3622 = shl nsw i64 %3530, 1
  br i1 %3620, label %3625, label %3623
3623:
  %3624 = shl nsw i64 %3531, 1
  br label %3738
3625:
  %3626 = add i64 %3621, 4
  %3627 = add i64 %3626, %3622
  %3628 = inttoptr i64 %3627 to ptr
  %3629 = load i32, ptr %3628, align 4
  %3630 = shl nsw i64 %3531, 1
  %3631 = add i64 %3626, %3630
  %3632 = inttoptr i64 %3631 to ptr
  %3633 = load i32, ptr %3632, align 4
  %3634 = icmp eq i32 %3629, %3633
  br i1 %3634, label %3738, label %3635
3635:
  %3636 = add nsw i64 %3621, %3622
  %3637 = add i64 %3636, 4
  %3638 = inttoptr i64 %3637 to ptr
  %3639 = load i32, ptr %3638, align 4
  %3640 = zext i32 %3639 to i64
  %3641 = shl nuw nsw i64 %3640, 1
  %3642 = add nsw i64 %3641, %3621
  %3643 = add i64 %3642, 4
  %3644 = inttoptr i64 %3643 to ptr
  %3645 = load i32, ptr %3644, align 4
  %3646 = add nsw i64 %3621, %3630
  %3647 = add i64 %3646, 4
  %3648 = inttoptr i64 %3647 to ptr
  %3649 = load i32, ptr %3648, align 4
  %3650 = zext i32 %3649 to i64
  %3651 = shl nuw nsw i64 %3650, 1
  %3652 = add nsw i64 %3651, %3621
  %3653 = add i64 %3652, 4
  %3654 = inttoptr i64 %3653 to ptr
  %3655 = load i32, ptr %3654, align 4
  %3656 = icmp eq i32 %3655, 6
  %3657 = icmp eq i32 %3645, 6
  %3658 = and i1 %3657, %3656
  br i1 %3658, label %3738, label %3659
3659:
  %3660 = inttoptr i64 %3652 to ptr
  %3661 = load i32, ptr %3660, align 4
  %3662 = icmp ult i32 %3661, 2
  br i1 %3662, label %3697, label %3663
3663:
  %3664 = and i64 %3530, 5
  %3665 = icmp eq i64 %3664, 4
  br i1 %3665, label %3666, label %3680
3666:
  %3667 = inttoptr i64 %3636 to ptr
  %3668 = load i32, ptr %3667, align 4
  %3669 = and i32 %3668, 1
  %3670 = icmp eq i32 %3669, 0
  br i1 %3670, label %3680, label %3671
3671:
  %3672 = xor i32 %3668, %3661
  %3673 = icmp ult i32 %3672, 2
  br i1 %3673, label %3674, label %3697
3674:
  %3675 = add nsw i64 %3652, 8
  %3676 = inttoptr i64 %3675 to ptr
  %3677 = load i32, ptr %3676, align 4
  %3678 = and i32 %3677, 1
  %3679 = icmp eq i32 %3678, 0
  br i1 %3679, label %3735, label %3697
3680:
  %3681 = add nsw i64 %3642, 8
  %3682 = inttoptr i64 %3681 to ptr
  %3683 = load i32, ptr %3682, align 4
  %3684 = zext i32 %3683 to i64
  %3685 = and i32 %3683, 1
  %3686 = icmp ne i32 %3685, 0
  %3687 = and i64 %3684, 255
  %3688 = icmp eq i64 %3687, 10
  %3689 = or i1 %3686, %3688
  br i1 %3689, label %3697, label %3690
3690:
  %3691 = and i32 %3683, 2
  %3692 = icmp eq i32 %3691, 0
  %3693 = select i1 %3692, i64 4, i64 254
  %3694 = and i64 %3693, %3684
  %3695 = icmp ne i64 %3694, 6
  %3696 = or i1 %3695, %3656
  br i1 %3696, label %3697, label %3735
3697:
  %3698 = inttoptr i64 %3642 to ptr
  %3699 = load i32, ptr %3698, align 4
  %3700 = icmp ult i32 %3699, 2
  br i1 %3700, label %3738, label %3701
3701:
  %3702 = and i64 %3531, 7
  %3703 = icmp eq i64 %3702, 4
  br i1 %3703, label %3704, label %3718
3704:
  %3705 = inttoptr i64 %3646 to ptr
  %3706 = load i32, ptr %3705, align 4
  %3707 = and i32 %3706, 1
  %3708 = icmp eq i32 %3707, 0
  br i1 %3708, label %3718, label %3709
3709:
  %3710 = xor i32 %3706, %3699
  %3711 = icmp ult i32 %3710, 2
  br i1 %3711, label %3712, label %3738
3712:
  %3713 = add nsw i64 %3642, 8
  %3714 = inttoptr i64 %3713 to ptr
  %3715 = load i32, ptr %3714, align 4
  %3716 = and i32 %3715, 1
  %3717 = icmp eq i32 %3716, 0
  br i1 %3717, label %3735, label %3738
3718:
  %3719 = add nsw i64 %3652, 8
  %3720 = inttoptr i64 %3719 to ptr
  %3721 = load i32, ptr %3720, align 4
  %3722 = zext i32 %3721 to i64
  %3723 = and i32 %3721, 1
  %3724 = icmp ne i32 %3723, 0
  %3725 = and i64 %3722, 255
  %3726 = icmp eq i64 %3725, 10
  %3727 = or i1 %3724, %3726
  br i1 %3727, label %3738, label %3728
3728:
  %3729 = and i32 %3721, 2
  %3730 = icmp eq i32 %3729, 0
  %3731 = select i1 %3730, i64 4, i64 254
  %3732 = and i64 %3731, %3722
  %3733 = icmp eq i64 %3732, 6
  br i1 %3733, label %3734, label %3738
3734:
  br i1 %3657, label %3738, label %3735
3735:
  %3736 = or i64 %3616, 1
  store i64 %3736, ptr %101, align 8
  %3737 = load i64, ptr %56, align 8
  br label %3738
3738:
  %3739 = phi i64 [ %3624, %3623 ], [ %3630, %3718 ], [ %3630, %3728 ], [ %3630, %3697 ], [ %3630, %3709 ], [ %3630, %3635 ], [ %3630, %3734 ], [ %3630, %3735 ], [ %3630, %3625 ], [ %3630, %3712 ]
  %3740 = phi i64 [ %3621, %3623 ], [ %3621, %3718 ], [ %3621, %3728 ], [ %3621, %3697 ], [ %3621, %3709 ], [ %3621, %3635 ], [ %3621, %3734 ], [ %3737, %3735 ], [ %3621, %3625 ], [ %3621, %3712 ]
  %3741 = phi i64 [ %3616, %3623 ], [ %3616, %3718 ], [ %3616, %3728 ], [ %3616, %3697 ], [ %3616, %3709 ], [ %3616, %3635 ], [ %3616, %3734 ], [ %3736, %3735 ], [ %3616, %3625 ], [ %3616, %3712 ]
  %3742 = phi i1 [ false, %3623 ], [ true, %3718 ], [ true, %3728 ], [ true, %3697 ], [ true, %3709 ], [ true, %3635 ], [ true, %3734 ], [ true, %3735 ], [ false, %3625 ], [ true, %3712 ]
  %3743 = add nsw i64 %3740, %3622
  %3744 = inttoptr i64 %3743 to ptr
  %3745 = load i32, ptr %3744, align 4
  %3746 = lshr i32 %3745, 1
  %3747 = zext nneg i32 %3746 to i64
  %3748 = add nsw i64 %3740, %3739
  %3749 = inttoptr i64 %3748 to ptr
  %3750 = load i32, ptr %3749, align 4
  %3751 = lshr i32 %3750, 1
  %3752 = icmp eq i32 %3746, %3751
  br i1 %3752, label %3756, label %3753
3753:
  %3754 = zext nneg i32 %3751 to i64
  %3755 = sub nsw i64 %3747, %3754
  br label %3847
3756:
  br i1 %3742, label %3757, label %3765
3757:
  %3758 = add i64 %3743, 4
  %3759 = inttoptr i64 %3758 to ptr
  %3760 = load i32, ptr %3759, align 4
  %3761 = add i64 %3748, 4
  %3762 = inttoptr i64 %3761 to ptr
  %3763 = load i32, ptr %3762, align 4
  %3764 = icmp eq i32 %3760, %3763
  br i1 %3764, label %3846, label %3779
3765:
  %3766 = add nsw i64 %3743, 8
  %3767 = add nsw i64 %3748, 8
  br label %3824
3768:
  %3769 = sub nsw i64 %3530, %3531
  br label %3847
3770:
  %3771 = shl i64 %3844, 2
  %3772 = add i64 %3771, %3766
  %3773 = inttoptr i64 %3772 to ptr
  %3774 = load i32, ptr %3773, align 4
  %3775 = add i64 %3771, %3767
  %3776 = inttoptr i64 %3775 to ptr
  %3777 = load i32, ptr %3776, align 4
  %3778 = icmp eq i32 %3774, %3777
  br i1 %3778, label %3846, label %3779
3779:
  %3780 = phi i32 [ %3774, %3770 ], [ %3760, %3757 ]
  %3781 = phi i32 [ %3777, %3770 ], [ %3763, %3757 ]
  %3782 = zext i32 %3781 to i64
  %3783 = zext i32 %3780 to i64
  br label %3528
3784:
  %3785 = icmp samesign ult i64 %3560, 7
  br i1 %3785, label %3786, label %3789
3786:
  %3787 = getelementptr inbounds nuw i64, ptr @1, i64 %3560
  %3788 = load i64, ptr %3787, align 8
  br label %3789
3789:
  %3790 = phi i64 [ %3788, %3786 ], [ 2, %3579 ], [ 0, %3784 ]
  %3791 = icmp eq i64 %3580, %3790
  br i1 %3791, label %3590, label %3582
3792:
  %3793 = icmp samesign ult i64 %3560, 7
  br i1 %3793, label %3794, label %3797
3794:
  %3795 = getelementptr inbounds nuw i64, ptr @0, i64 %3560
  %3796 = load i64, ptr %3795, align 8
  br label %3797
3797:
  %3798 = phi i64 [ %3796, %3794 ], [ -2, %3588 ], [ 0, %3792 ]
  %3799 = add nsw i64 %3798, %3589
  br label %3847
3800:
  %3801 = shl i64 %3531, 32
  %3802 = ashr i64 %3801, 33
  br label %3821
3803:
  %3804 = ashr i64 %3531, 32
  %3805 = icmp eq i64 %3804, 0
  br i1 %3805, label %3806, label %3821
3806:
  %3807 = load i64, ptr %56, align 8
  %3808 = add i64 %3807, 200
  %3809 = inttoptr i64 %3808 to ptr
  %3810 = load i64, ptr %3809, align 8
  %3811 = lshr i64 %3531, 8
  %3812 = xor i64 %3811, -1
  %3813 = shl nsw i64 %3812, 3
  %3814 = add i64 %3810, %3813
  %3815 = inttoptr i64 %3814 to ptr
  %3816 = load i64, ptr %3815, align 8
  %3817 = add nsw i64 %3816, 40
  %3818 = inttoptr i64 %3817 to ptr
  %3819 = load i32, ptr %3818, align 4
  %3820 = sext i32 %3819 to i64
  br label %3821
3821:
  %3822 = phi i64 [ %3802, %3800 ], [ %3820, %3806 ], [ %3804, %3803 ]
  %3823 = sub nsw i64 %3614, %3822
  br label %3847
3824:
  %3825 = phi i64 [ 0, %3765 ], [ %3841, %3840 ]
  %3826 = shl nsw i64 %3825, 2
  %3827 = add nsw i64 %3826, %3766
  %3828 = add nsw i64 %3826, %3767
  %3829 = inttoptr i64 %3827 to ptr
  %3830 = load <8 x i32>, ptr %3829, align 4
  %3831 = inttoptr i64 %3828 to ptr
  %3832 = load <8 x i32>, ptr %3831, align 4
  %3833 = icmp ne <8 x i32> %3830, %3832
  %3834 = bitcast <8 x i1> %3833 to i8
  %3835 = icmp eq i8 %3834, 0
  br i1 %3835, label %3840, label %3836
3836:
  %3837 = tail call i8 @llvm.cttz.i8(i8 %3834, i1 true)
  %3838 = zext nneg i8 %3837 to i64
  %3839 = or disjoint i64 %3825, %3838
  br label %3843
3840:
  %3841 = add nuw nsw i64 %3825, 8
  %3842 = icmp samesign ult i64 %3841, %3747
  br i1 %3842, label %3824, label %3843
3843:
  %3844 = phi i64 [ %3839, %3836 ], [ %3841, %3840 ]
  %3845 = icmp slt i64 %3844, %3747
  br i1 %3845, label %3770, label %3768
3846:
  store i64 %3526, ptr %101, align 8
  br label %3851
3847:
  %3848 = phi i64 [ %3540, %3535 ], [ %3799, %3797 ], [ %3823, %3821 ], [ %3618, %3617 ], [ %3755, %3753 ], [ %3769, %3768 ]
  store i64 %3526, ptr %101, align 8
  %3849 = icmp slt i64 %3848, 0
  br i1 %3849, label %3850, label %3851
3850:
  store i64 %3510, ptr %62, align 8
  br label %3851
3851:
  %3852 = phi i64 [ %3960, %3850 ], [ %3880, %3847 ], [ %3880, %3846 ]
  %3853 = icmp eq i64 %3960, %3852
  br i1 %3853, label %3854, label %3858
3854:
  %3855 = load i64, ptr %62, align 8
  %3856 = inttoptr i64 %3855 to ptr
  store i32 %3888, ptr %3856, align 4
  %3857 = add nsw i64 %3855, 4
  store i64 %3857, ptr %62, align 8
  br label %3858
3858:
  %3859 = icmp eq i64 %3882, %3514
  br i1 %3859, label %3860, label %3879
3860:
  %3861 = load i64, ptr %62, align 8
  %3862 = load i64, ptr %56, align 8
  %3863 = add nsw i64 %3862, %2887
  %3864 = inttoptr i64 %3863 to ptr
  br label %3865
3865:
  %3866 = phi ptr [ %3864, %3860 ], [ %2889, %3509 ]
  %3867 = phi i64 [ %3861, %3860 ], [ %3510, %3509 ]
  %3868 = phi i64 [ %3852, %3860 ], [ 0, %3509 ]
  %3869 = sub nsw i64 %3867, %3510
  %3870 = load i32, ptr %3866, align 4
  %3871 = lshr i32 %3870, 1
  %3872 = zext nneg i32 %3871 to i64
  %3873 = shl nuw nsw i64 %3872, 2
  %3874 = icmp eq i64 %3869, %3873
  br i1 %3874, label %3875, label %3876
3875:
  store i64 %3510, ptr %62, align 8
  br label %3962
3876:
  store i64 0, ptr %41, align 8
  call fastcc void @7(ptr %41, i64 %1, i64 %3510, i64 0)
  %3877 = load i64, ptr %41, align 8
  %3878 = shl i64 %3877, 32
  br label %3962
3879:
  %3880 = phi i64 [ 0, %3513 ], [ %3852, %3858 ]
  %3881 = phi i64 [ 0, %3513 ], [ %3882, %3858 ]
  %3882 = add nuw nsw i64 %3881, 1
  %3883 = load i64, ptr %56, align 8
  %3884 = shl i64 %3881, 2
  %3885 = add nuw nsw i64 %3515, %3884
  %3886 = add i64 %3885, %3883
  %3887 = inttoptr i64 %3886 to ptr
  %3888 = load i32, ptr %3887, align 4
  %3889 = zext i32 %3888 to i64
  store i64 0, ptr %40, align 8
  %3890 = add i64 %3883, 376
  %3891 = inttoptr i64 %3890 to ptr
  %3892 = load i64, ptr %3891, align 8
  %3893 = icmp eq i64 %3892, %3889
  br i1 %3893, label %3959, label %3894
3894:
  br i1 %3517, label %3917, label %3895
3895:
  br i1 %3522, label %3959, label %3896
3896:
  %3897 = shl nuw nsw i64 %3889, 1
  %3898 = add nsw i64 %3897, %3883
  %3899 = add i64 %3898, 4
  %3900 = inttoptr i64 %3899 to ptr
  %3901 = load i32, ptr %3900, align 4
  %3902 = zext i32 %3901 to i64
  %3903 = shl nuw nsw i64 %3902, 1
  %3904 = add nsw i64 %3903, %3883
  %3905 = add nsw i64 %3904, 8
  %3906 = inttoptr i64 %3904 to ptr
  %3907 = load i32, ptr %3906, align 4
  %3908 = lshr i32 %3907, 1
  %3909 = zext nneg i32 %3908 to i64
  br label %3935
3910:
  %3911 = add nsw i64 %3898, 8
  %3912 = shl i64 %3952, 2
  %3913 = add i64 %3911, %3912
  %3914 = inttoptr i64 %3913 to ptr
  %3915 = load i32, ptr %3914, align 4
  %3916 = zext i32 %3915 to i64
  br label %3954
3917:
  %3918 = xor i64 %3889, -2960836687051489901
  %3919 = zext i64 %3918 to i128
  %3920 = mul nuw i128 %3919, %2929
  %3921 = lshr i128 %3920, 64
  %3922 = xor i128 %3921, %3920
  %3923 = trunc i128 %3922 to i64
  %3924 = and i64 %3923, 262128
  %3925 = add nsw i64 %99, %3924
  %3926 = inttoptr i64 %3925 to ptr
  %3927 = load i64, ptr %3926, align 8
  %3928 = shl nuw i64 %3889, 32
  %3929 = or disjoint i64 %3928, %2917
  %3930 = icmp eq i64 %3927, %3929
  br i1 %3930, label %3931, label %3957
3931:
  %3932 = add i64 %3925, 8
  %3933 = inttoptr i64 %3932 to ptr
  %3934 = load i64, ptr %3933, align 8
  br label %3954
3935:
  %3936 = phi i64 [ 0, %3896 ], [ %3949, %3948 ]
  %3937 = shl nsw i64 %3936, 2
  %3938 = add nsw i64 %3905, %3937
  %3939 = inttoptr i64 %3938 to ptr
  %3940 = load <8 x i32>, ptr %3939, align 4
  %3941 = icmp eq <8 x i32> %3940, %3524
  %3942 = bitcast <8 x i1> %3941 to i8
  %3943 = icmp eq i8 %3942, 0
  br i1 %3943, label %3948, label %3944
3944:
  %3945 = tail call i8 @llvm.cttz.i8(i8 %3942, i1 true)
  %3946 = zext nneg i8 %3945 to i64
  %3947 = or disjoint i64 %3936, %3946
  br label %3951
3948:
  %3949 = add nuw nsw i64 %3936, 8
  %3950 = icmp samesign ult i64 %3949, %3909
  br i1 %3950, label %3935, label %3951
3951:
  %3952 = phi i64 [ %3947, %3944 ], [ %3949, %3948 ]
  %3953 = icmp slt i64 %3952, %3909
  br i1 %3953, label %3910, label %3954
3954:
  %3955 = phi i64 [ %2917, %3951 ], [ %3934, %3931 ], [ %3916, %3910 ]
  %3956 = icmp eq i64 %3955, 0
  br i1 %3956, label %3957, label %3959
3957:
  call fastcc void @6(ptr %40, i64 %1, i64 %2917, i64 %3889)
  %3958 = load i64, ptr %40, align 8
  br label %3959
3959:
  %3960 = phi i64 [ %2917, %3879 ], [ %3955, %3954 ], [ %3958, %3957 ], [ %2917, %3895 ]
  %3961 = icmp eq i64 %3881, 0
  br i1 %3961, label %3850, label %3525
3962:
  %3963 = phi i64 [ %3878, %3876 ], [ %2939, %3875 ]
  %3964 = load i64, ptr %101, align 8
  %3965 = icmp eq i64 %3964, 0
  br i1 %3965, label %3966, label %2858
3966:
  %3967 = or i64 %3963, %3868
  store i64 %2940, ptr %2937, align 8
  %3968 = add i64 %2936, 8
  %3969 = inttoptr i64 %3968 to ptr
  store i64 %3967, ptr %3969, align 8
  br label %3970
3970:
  %3971 = phi i64 [ %3967, %3966 ], [ %3508, %3505 ]
  %3972 = load i64, ptr %101, align 8
  %3973 = icmp eq i64 %3972, 0
  br i1 %3973, label %2942, label %2858
3974:
  %3975 = shl nuw nsw i64 %2953, 2
  %3976 = add nsw i64 %3975, %2946
  store i64 %3976, ptr %62, align 8
  %3977 = load i64, ptr %56, align 8
  %3978 = add nsw i64 %3977, %2906
  %3979 = inttoptr i64 %3978 to ptr
  %3980 = load i32, ptr %3979, align 4
  %3981 = lshr i32 %3980, 1
  %3982 = icmp eq i32 %3981, 0
  br i1 %3982, label %3474, label %3983
3983:
  %3984 = zext nneg i32 %3981 to i64
  %3985 = add nuw nsw i64 %2945, 8
  %3986 = add i64 %2943, %3985
  %3987 = or disjoint i64 %2906, 4
  %3988 = add nuw nsw i64 %2906, 8
  br label %4001
3989:
  %3990 = phi i64 [ %3992, %3989 ], [ %2956, %2942 ]
  %3991 = phi i64 [ %3993, %3989 ], [ 0, %2942 ]
  %3992 = add nsw i64 %3990, -1
  %3993 = add nuw nsw i64 %3991, 8
  %3994 = shl nsw i64 %3991, 2
  %3995 = add nsw i64 %2954, %3994
  %3996 = add nsw i64 %3994, %2946
  %3997 = inttoptr i64 %3995 to ptr
  %3998 = load <8 x i32>, ptr %3997, align 4
  %3999 = inttoptr i64 %3996 to ptr
  store <8 x i32> %3998, ptr %3999, align 4
  %4000 = icmp samesign ugt i64 %3990, 1
  br i1 %4000, label %3989, label %3974
4001:
  %4002 = phi i64 [ %2953, %3983 ], [ %2959, %2958 ]
  %4003 = phi i64 [ 0, %3983 ], [ %4004, %2958 ]
  %4004 = add nuw nsw i64 %4003, 1
  %4005 = shl i64 %4003, 2
  %4006 = icmp eq i64 %4002, 1
  br i1 %4006, label %3471, label %2961
4007:
  %4008 = phi i64 [ 0, %2963 ], [ %3469, %3461 ]
  %4009 = phi i64 [ 0, %2963 ], [ %3462, %3461 ]
  %4010 = phi i64 [ 0, %2963 ], [ %4011, %3461 ]
  %4011 = add nuw nsw i64 %4010, 1
  %4012 = shl i64 %4010, 2
  %4013 = add i64 %4012, %2946
  %4014 = inttoptr i64 %4013 to ptr
  %4015 = load i32, ptr %4014, align 4
  %4016 = zext i32 %4015 to i64
  %4017 = load i32, ptr %2965, align 4
  %4018 = load i64, ptr %56, align 8
  %4019 = shl nuw nsw i64 %4016, 1
  %4020 = add nsw i64 %4018, %4019
  %4021 = add nsw i64 %4020, 8
  %4022 = inttoptr i64 %4020 to ptr
  %4023 = load i32, ptr %4022, align 4
  %4024 = lshr i32 %4023, 1
  %4025 = zext nneg i32 %4024 to i64
  %4026 = insertelement <8 x i32> poison, i32 %4017, i64 0
  %4027 = shufflevector <8 x i32> %4026, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %3041
4028:
  %4029 = phi i64 [ %3036, %3027 ], [ %3131, %3130 ], [ %3134, %3133 ], [ %3036, %3063 ]
  %4030 = icmp eq i64 %4010, 0
  br i1 %4030, label %3460, label %3135
4031:
  %4032 = phi i64 [ %144, %3474 ], [ %3501, %3498 ], [ %3504, %3503 ]
  %4033 = shl nsw i64 %3476, 2
  %4034 = add nsw i64 %4033, %2946
  store i64 %4034, ptr %62, align 8
  store i64 0, ptr %42, align 8
  call fastcc void @7(ptr %42, i64 %1, i64 %2946, i64 0)
  %4035 = load i64, ptr %42, align 8
  %4036 = shl i64 %4035, 32
  %4037 = or i64 %4036, %4032
  br label %5467
4038:
  %4039 = and i64 %144, 3
  %4040 = icmp eq i64 %4039, 0
  br i1 %4040, label %4041, label %4931
4041:
  %4042 = shl nuw nsw i64 %144, 1
  %4043 = add nsw i64 %4042, %138
  %4044 = inttoptr i64 %4043 to ptr
  %4045 = load i32, ptr %4044, align 4
  %4046 = icmp ult i32 %4045, 10
  br i1 %4046, label %4931, label %4050
4047:
  %4048 = and i32 %4045, 1
  %4049 = icmp eq i32 %4048, 0
  br i1 %4049, label %4053, label %4931
4050:
  br i1 %2904, label %4047, label %4051
4051:
  %4052 = icmp eq i64 %2903, 0
  br i1 %4052, label %4061, label %4053
4053:
  %4054 = add i64 %4043, 4
  %4055 = inttoptr i64 %4054 to ptr
  %4056 = load i32, ptr %4055, align 4
  %4057 = zext i32 %4056 to i64
  %4058 = shl nuw nsw i64 %4057, 1
  %4059 = add nsw i64 %4058, %138
  %4060 = inttoptr i64 %4059 to ptr
  br label %4061
4061:
  %4062 = phi ptr [ %4044, %4051 ], [ %4060, %4053 ]
  %4063 = phi i64 [ %4042, %4051 ], [ %4058, %4053 ]
  store i64 0, ptr %37, align 8
  %4064 = load i64, ptr %62, align 8
  %4065 = load i32, ptr %4062, align 4
  %4066 = lshr i32 %4065, 1
  %4067 = icmp eq i32 %4066, 0
  br i1 %4067, label %4439, label %4068
4068:
  %4069 = zext nneg i32 %4066 to i64
  %4070 = add nuw nsw i64 %4063, 8
  %4071 = xor i64 %2881, -2960836687051489901
  %4072 = zext i64 %4071 to i128
  %4073 = shl nuw i64 %2881, 32
  %4074 = add nuw nsw i64 %2887, 8
  br label %4075
4075:
  %4076 = phi i64 [ 0, %4068 ], [ %4437, %4436 ]
  %4077 = phi i64 [ 0, %4068 ], [ %4078, %4436 ]
  %4078 = add nuw nsw i64 %4077, 1
  %4079 = load i64, ptr %56, align 8
  %4080 = shl i64 %4077, 2
  %4081 = add nuw nsw i64 %4070, %4080
  %4082 = add i64 %4081, %4079
  %4083 = inttoptr i64 %4082 to ptr
  %4084 = load i32, ptr %4083, align 4
  %4085 = zext i32 %4084 to i64
  %4086 = xor i64 %4085, -7046029254386353131
  %4087 = zext i64 %4086 to i128
  %4088 = mul nuw i128 %4087, %4072
  %4089 = lshr i128 %4088, 64
  %4090 = xor i128 %4089, %4088
  %4091 = trunc i128 %4090 to i64
  %4092 = and i64 %4091, 524272
  %4093 = add nsw i64 %4092, %98
  %4094 = inttoptr i64 %4093 to ptr
  %4095 = load i64, ptr %4094, align 8
  %4096 = or disjoint i64 %4073, %4085
  %4097 = icmp eq i64 %4095, %4096
  br i1 %4097, label %4445, label %4449
4098:
  %4099 = load i64, ptr %101, align 8
  %4100 = icmp eq i64 %4914, %4076
  br i1 %4100, label %4413, label %4101
4101:
  %4102 = phi i64 [ %4311, %4349 ], [ %4099, %4098 ]
  %4103 = phi i64 [ %4353, %4349 ], [ %4076, %4098 ]
  %4104 = phi i64 [ %4352, %4349 ], [ %4914, %4098 ]
  %4105 = and i64 %4103, 1
  %4106 = and i64 %4105, %4104
  %4107 = icmp eq i64 %4106, 0
  br i1 %4107, label %4114, label %4108
4108:
  %4109 = shl nuw i64 %4104, 32
  %4110 = ashr i64 %4109, 33
  %4111 = shl nuw i64 %4103, 32
  %4112 = ashr i64 %4111, 33
  %4113 = sub nsw i64 %4110, %4112
  br label %4414
4114:
  %4115 = and i64 %4104, 1
  %4116 = icmp ne i64 %4115, 0
  %4117 = and i64 %4104, 255
  %4118 = icmp eq i64 %4117, 10
  %4119 = or i1 %4116, %4118
  %4120 = and i64 %4104, 2
  %4121 = icmp eq i64 %4120, 0
  %4122 = select i1 %4121, i64 4, i64 255
  %4123 = and i64 %4122, %4104
  %4124 = select i1 %4119, i64 1, i64 %4123
  %4125 = icmp ne i64 %4105, 0
  %4126 = and i64 %4103, 255
  %4127 = icmp eq i64 %4126, 10
  %4128 = or i1 %4125, %4127
  %4129 = and i64 %4103, 2
  %4130 = icmp eq i64 %4129, 0
  %4131 = select i1 %4130, i64 4, i64 255
  %4132 = and i64 %4131, %4103
  %4133 = select i1 %4128, i64 1, i64 %4132
  %4134 = icmp ne i64 %4124, %4133
  %4135 = icmp eq i64 %4124, 1
  %4136 = or i1 %4134, %4135
  br i1 %4136, label %4137, label %4185
4137:
  %4138 = icmp eq i64 %4124, %4133
  %4139 = icmp eq i64 %4124, 14
  %4140 = or i1 %4138, %4139
  %4141 = icmp eq i64 %4133, 14
  %4142 = or i1 %4141, %4140
  br i1 %4142, label %4145, label %4143
4143:
  %4144 = or i64 %4102, 1
  store i64 %4144, ptr %101, align 8
  br label %4145
4145:
  %4146 = phi i64 [ %4102, %4137 ], [ %4144, %4143 ]
  br i1 %4135, label %4152, label %4147
4147:
  %4148 = icmp samesign ult i64 %4124, 7
  br i1 %4148, label %4149, label %4152
4149:
  %4150 = getelementptr inbounds nuw i64, ptr @1, i64 %4124
  %4151 = load i64, ptr %4150, align 8
  br label %4152
4152:
  %4153 = phi i64 [ %4151, %4149 ], [ 2, %4145 ], [ 0, %4147 ]
  %4154 = icmp eq i64 %4133, 1
  br i1 %4154, label %4359, label %4354
4155:
  br i1 %4135, label %4161, label %4156
4156:
  %4157 = icmp samesign ult i64 %4124, 7
  br i1 %4157, label %4158, label %4161
4158:
  %4159 = getelementptr inbounds nuw i64, ptr @1, i64 %4124
  %4160 = load i64, ptr %4159, align 8
  br label %4161
4161:
  %4162 = phi i64 [ %4160, %4158 ], [ 2, %4155 ], [ 0, %4156 ]
  br i1 %4154, label %4367, label %4362
4163:
  br i1 %4135, label %4182, label %4185
4164:
  %4165 = shl nuw i64 %4104, 32
  %4166 = ashr i64 %4165, 33
  br label %4183
4167:
  %4168 = load i64, ptr %56, align 8
  %4169 = add i64 %4168, 200
  %4170 = inttoptr i64 %4169 to ptr
  %4171 = load i64, ptr %4170, align 8
  %4172 = lshr i64 %4104, 8
  %4173 = xor i64 %4172, -1
  %4174 = shl nsw i64 %4173, 3
  %4175 = add i64 %4171, %4174
  %4176 = inttoptr i64 %4175 to ptr
  %4177 = load i64, ptr %4176, align 8
  %4178 = add nsw i64 %4177, 40
  %4179 = inttoptr i64 %4178 to ptr
  %4180 = load i32, ptr %4179, align 4
  %4181 = sext i32 %4180 to i64
  br label %4183
4182:
  br i1 %4116, label %4164, label %4167
4183:
  %4184 = phi i64 [ %4166, %4164 ], [ %4181, %4167 ]
  br i1 %4125, label %4370, label %4373
4185:
  %4186 = phi i64 [ %4146, %4163 ], [ %4102, %4114 ]
  br i1 %4121, label %4189, label %4187
4187:
  %4188 = sub nsw i64 %4104, %4103
  br label %4414
4189:
  %4190 = icmp eq i64 %4124, 4
  %4191 = load i64, ptr %56, align 8
  %4192 = shl nuw nsw i64 %4104, 1
  br i1 %4190, label %4195, label %4193
4193:
  %4194 = shl nuw nsw i64 %4103, 1
  br label %4308
4195:
  %4196 = add i64 %4191, 4
  %4197 = add i64 %4196, %4192
  %4198 = inttoptr i64 %4197 to ptr
  %4199 = load i32, ptr %4198, align 4
  %4200 = shl nuw nsw i64 %4103, 1
  %4201 = add i64 %4196, %4200
  %4202 = inttoptr i64 %4201 to ptr
  %4203 = load i32, ptr %4202, align 4
  %4204 = icmp eq i32 %4199, %4203
  br i1 %4204, label %4308, label %4205
4205:
  %4206 = add nsw i64 %4191, %4192
  %4207 = add i64 %4206, 4
  %4208 = inttoptr i64 %4207 to ptr
  %4209 = load i32, ptr %4208, align 4
  %4210 = zext i32 %4209 to i64
  %4211 = shl nuw nsw i64 %4210, 1
  %4212 = add nsw i64 %4211, %4191
  %4213 = add i64 %4212, 4
  %4214 = inttoptr i64 %4213 to ptr
  %4215 = load i32, ptr %4214, align 4
  %4216 = add nsw i64 %4191, %4200
  %4217 = add i64 %4216, 4
  %4218 = inttoptr i64 %4217 to ptr
  %4219 = load i32, ptr %4218, align 4
  %4220 = zext i32 %4219 to i64
  %4221 = shl nuw nsw i64 %4220, 1
  %4222 = add nsw i64 %4221, %4191
  %4223 = add i64 %4222, 4
  %4224 = inttoptr i64 %4223 to ptr
  %4225 = load i32, ptr %4224, align 4
  %4226 = icmp eq i32 %4225, 6
  %4227 = icmp eq i32 %4215, 6
  %4228 = and i1 %4227, %4226
  br i1 %4228, label %4308, label %4229
4229:
  %4230 = inttoptr i64 %4222 to ptr
  %4231 = load i32, ptr %4230, align 4
  %4232 = icmp ult i32 %4231, 2
  br i1 %4232, label %4267, label %4233
4233:
  %4234 = and i64 %4104, 5
  %4235 = icmp eq i64 %4234, 4
  br i1 %4235, label %4236, label %4250
4236:
  %4237 = inttoptr i64 %4206 to ptr
  %4238 = load i32, ptr %4237, align 4
  %4239 = and i32 %4238, 1
  %4240 = icmp eq i32 %4239, 0
  br i1 %4240, label %4250, label %4241
4241:
  %4242 = xor i32 %4238, %4231
  %4243 = icmp ult i32 %4242, 2
  br i1 %4243, label %4244, label %4267
4244:
  %4245 = add nsw i64 %4222, 8
  %4246 = inttoptr i64 %4245 to ptr
  %4247 = load i32, ptr %4246, align 4
  %4248 = and i32 %4247, 1
  %4249 = icmp eq i32 %4248, 0
  br i1 %4249, label %4305, label %4267
4250:
  %4251 = add nsw i64 %4212, 8
  %4252 = inttoptr i64 %4251 to ptr
  %4253 = load i32, ptr %4252, align 4
  %4254 = zext i32 %4253 to i64
  %4255 = and i32 %4253, 1
  %4256 = icmp ne i32 %4255, 0
  %4257 = and i64 %4254, 255
  %4258 = icmp eq i64 %4257, 10
  %4259 = or i1 %4256, %4258
  br i1 %4259, label %4267, label %4260
4260:
  %4261 = and i32 %4253, 2
  %4262 = icmp eq i32 %4261, 0
  %4263 = select i1 %4262, i64 4, i64 254
  %4264 = and i64 %4263, %4254
  %4265 = icmp ne i64 %4264, 6
  %4266 = or i1 %4265, %4226
  br i1 %4266, label %4267, label %4305
4267:
  %4268 = inttoptr i64 %4212 to ptr
  %4269 = load i32, ptr %4268, align 4
  %4270 = icmp ult i32 %4269, 2
  br i1 %4270, label %4308, label %4271
4271:
  %4272 = and i64 %4103, 7
  %4273 = icmp eq i64 %4272, 4
  br i1 %4273, label %4274, label %4288
4274:
  %4275 = inttoptr i64 %4216 to ptr
  %4276 = load i32, ptr %4275, align 4
  %4277 = and i32 %4276, 1
  %4278 = icmp eq i32 %4277, 0
  br i1 %4278, label %4288, label %4279
4279:
  %4280 = xor i32 %4276, %4269
  %4281 = icmp ult i32 %4280, 2
  br i1 %4281, label %4282, label %4308
4282:
  %4283 = add nsw i64 %4212, 8
  %4284 = inttoptr i64 %4283 to ptr
  %4285 = load i32, ptr %4284, align 4
  %4286 = and i32 %4285, 1
  %4287 = icmp eq i32 %4286, 0
  br i1 %4287, label %4305, label %4308
4288:
  %4289 = add nsw i64 %4222, 8
  %4290 = inttoptr i64 %4289 to ptr
  %4291 = load i32, ptr %4290, align 4
  %4292 = zext i32 %4291 to i64
  %4293 = and i32 %4291, 1
  %4294 = icmp ne i32 %4293, 0
  %4295 = and i64 %4292, 255
  %4296 = icmp eq i64 %4295, 10
  %4297 = or i1 %4294, %4296
  br i1 %4297, label %4308, label %4298
4298:
  %4299 = and i32 %4291, 2
  %4300 = icmp eq i32 %4299, 0
  %4301 = select i1 %4300, i64 4, i64 254
  %4302 = and i64 %4301, %4292
  %4303 = icmp eq i64 %4302, 6
  br i1 %4303, label %4304, label %4308
4304:
  br i1 %4227, label %4308, label %4305
4305:
  %4306 = or i64 %4186, 1
  store i64 %4306, ptr %101, align 8
  %4307 = load i64, ptr %56, align 8
  br label %4308
4308:
  %4309 = phi i64 [ %4194, %4193 ], [ %4200, %4288 ], [ %4200, %4298 ], [ %4200, %4267 ], [ %4200, %4279 ], [ %4200, %4205 ], [ %4200, %4304 ], [ %4200, %4305 ], [ %4200, %4195 ], [ %4200, %4282 ]
  %4310 = phi i64 [ %4191, %4193 ], [ %4191, %4288 ], [ %4191, %4298 ], [ %4191, %4267 ], [ %4191, %4279 ], [ %4191, %4205 ], [ %4191, %4304 ], [ %4307, %4305 ], [ %4191, %4195 ], [ %4191, %4282 ]
  %4311 = phi i64 [ %4186, %4193 ], [ %4186, %4288 ], [ %4186, %4298 ], [ %4186, %4267 ], [ %4186, %4279 ], [ %4186, %4205 ], [ %4186, %4304 ], [ %4306, %4305 ], [ %4186, %4195 ], [ %4186, %4282 ]
  %4312 = phi i1 [ false, %4193 ], [ true, %4288 ], [ true, %4298 ], [ true, %4267 ], [ true, %4279 ], [ true, %4205 ], [ true, %4304 ], [ true, %4305 ], [ false, %4195 ], [ true, %4282 ]
  %4313 = add nsw i64 %4310, %4192
  %4314 = inttoptr i64 %4313 to ptr
  %4315 = load i32, ptr %4314, align 4
  %4316 = lshr i32 %4315, 1
  %4317 = zext nneg i32 %4316 to i64
  %4318 = add nsw i64 %4310, %4309
  %4319 = inttoptr i64 %4318 to ptr
  %4320 = load i32, ptr %4319, align 4
  %4321 = lshr i32 %4320, 1
  %4322 = icmp eq i32 %4316, %4321
  br i1 %4322, label %4326, label %4323
4323:
  %4324 = zext nneg i32 %4321 to i64
  %4325 = sub nsw i64 %4317, %4324
  br label %4414
4326:
  br i1 %4312, label %4327, label %4335
4327:
  %4328 = add i64 %4313, 4
  %4329 = inttoptr i64 %4328 to ptr
  %4330 = load i32, ptr %4329, align 4
  %4331 = add i64 %4318, 4
  %4332 = inttoptr i64 %4331 to ptr
  %4333 = load i32, ptr %4332, align 4
  %4334 = icmp eq i32 %4330, %4333
  br i1 %4334, label %4413, label %4349
4335:
  %4336 = add nsw i64 %4313, 8
  %4337 = add nsw i64 %4318, 8
  br label %4391
4338:
  %4339 = sub nsw i64 %4104, %4103
  br label %4414
4340:
  %4341 = shl i64 %4411, 2
  %4342 = add i64 %4341, %4336
  %4343 = inttoptr i64 %4342 to ptr
  %4344 = load i32, ptr %4343, align 4
  %4345 = add i64 %4341, %4337
  %4346 = inttoptr i64 %4345 to ptr
  %4347 = load i32, ptr %4346, align 4
  %4348 = icmp eq i32 %4344, %4347
  br i1 %4348, label %4413, label %4349
4349:
  %4350 = phi i32 [ %4347, %4340 ], [ %4333, %4327 ]
  %4351 = phi i32 [ %4344, %4340 ], [ %4330, %4327 ]
  %4352 = zext i32 %4351 to i64
  %4353 = zext i32 %4350 to i64
  br label %4101
4354:
  %4355 = icmp samesign ult i64 %4133, 7
  br i1 %4355, label %4356, label %4359
4356:
  %4357 = getelementptr inbounds nuw i64, ptr @1, i64 %4133
  %4358 = load i64, ptr %4357, align 8
  br label %4359
4359:
  %4360 = phi i64 [ %4358, %4356 ], [ 2, %4152 ], [ 0, %4354 ]
  %4361 = icmp eq i64 %4153, %4360
  br i1 %4361, label %4163, label %4155
4362:
  %4363 = icmp samesign ult i64 %4133, 7
  br i1 %4363, label %4364, label %4367
4364:
  %4365 = getelementptr inbounds nuw i64, ptr @0, i64 %4133
  %4366 = load i64, ptr %4365, align 8
  br label %4367
4367:
  %4368 = phi i64 [ %4366, %4364 ], [ -2, %4161 ], [ 0, %4362 ]
  %4369 = add nsw i64 %4368, %4162
  br label %4414
4370:
  %4371 = shl nuw i64 %4103, 32
  %4372 = ashr i64 %4371, 33
  br label %4388
4373:
  %4374 = load i64, ptr %56, align 8
  %4375 = add i64 %4374, 200
  %4376 = inttoptr i64 %4375 to ptr
  %4377 = load i64, ptr %4376, align 8
  %4378 = lshr i64 %4103, 8
  %4379 = xor i64 %4378, -1
  %4380 = shl nsw i64 %4379, 3
  %4381 = add i64 %4377, %4380
  %4382 = inttoptr i64 %4381 to ptr
  %4383 = load i64, ptr %4382, align 8
  %4384 = add nsw i64 %4383, 40
  %4385 = inttoptr i64 %4384 to ptr
  %4386 = load i32, ptr %4385, align 4
  %4387 = sext i32 %4386 to i64
  br label %4388
4388:
  %4389 = phi i64 [ %4372, %4370 ], [ %4387, %4373 ]
  %4390 = sub nsw i64 %4184, %4389
  br label %4414
4391:
  %4392 = phi i64 [ 0, %4335 ], [ %4408, %4407 ]
  %4393 = shl nsw i64 %4392, 2
  %4394 = add nsw i64 %4393, %4336
  %4395 = add nsw i64 %4393, %4337
  %4396 = inttoptr i64 %4394 to ptr
  %4397 = load <8 x i32>, ptr %4396, align 4
  %4398 = inttoptr i64 %4395 to ptr
  %4399 = load <8 x i32>, ptr %4398, align 4
  %4400 = icmp ne <8 x i32> %4397, %4399
  %4401 = bitcast <8 x i1> %4400 to i8
  %4402 = icmp eq i8 %4401, 0
  br i1 %4402, label %4407, label %4403
4403:
  %4404 = tail call i8 @llvm.cttz.i8(i8 %4401, i1 true)
  %4405 = zext nneg i8 %4404 to i64
  %4406 = or disjoint i64 %4392, %4405
  br label %4410
4407:
  %4408 = add nuw nsw i64 %4392, 8
  %4409 = icmp samesign ult i64 %4408, %4317
  br i1 %4409, label %4391, label %4410
4410:
  %4411 = phi i64 [ %4406, %4403 ], [ %4408, %4407 ]
  %4412 = icmp slt i64 %4411, %4317
  br i1 %4412, label %4340, label %4338
4413:
  store i64 %4099, ptr %101, align 8
  br label %4418
4414:
  %4415 = phi i64 [ %4113, %4108 ], [ %4369, %4367 ], [ %4390, %4388 ], [ %4188, %4187 ], [ %4325, %4323 ], [ %4339, %4338 ]
  store i64 %4099, ptr %101, align 8
  %4416 = icmp slt i64 %4415, 0
  br i1 %4416, label %4417, label %4418
4417:
  store i64 %4064, ptr %62, align 8
  br label %4421
4418:
  br i1 %4100, label %4419, label %4436
4419:
  %4420 = load i64, ptr %62, align 8
  br label %4421
4421:
  %4422 = phi i64 [ %4064, %4417 ], [ %4420, %4419 ]
  %4423 = phi i64 [ %4914, %4417 ], [ %4076, %4419 ]
  %4424 = load i64, ptr %56, align 8
  %4425 = lshr i64 %4913, 31
  %4426 = and i64 %4425, 8589934590
  %4427 = add nsw i64 %4424, %4426
  %4428 = add nsw i64 %4427, 8
  %4429 = inttoptr i64 %4427 to ptr
  %4430 = load i32, ptr %4429, align 4
  %4431 = lshr i32 %4430, 1
  %4432 = zext nneg i32 %4431 to i64
  %4433 = add nuw nsw i64 %4432, 7
  %4434 = lshr i64 %4433, 3
  %4435 = icmp eq i64 %4434, 0
  br i1 %4435, label %4916, label %4919
4436:
  %4437 = phi i64 [ %4423, %4916 ], [ %4076, %4418 ]
  %4438 = icmp eq i64 %4078, %4069
  br i1 %4438, label %4439, label %4075
4439:
  store i64 0, ptr %37, align 8
  call fastcc void @8(ptr %37, i64 %1, i64 %4064, i64 1)
  %4440 = load i64, ptr %37, align 8
  %4441 = load i64, ptr %56, align 8
  %4442 = shl nsw i64 %4440, 1
  %4443 = add nsw i64 %4441, %4442
  %4444 = inttoptr i64 %4443 to ptr
  br label %4931
4445:
  %4446 = add i64 %4093, 8
  %4447 = inttoptr i64 %4446 to ptr
  %4448 = load i64, ptr %4447, align 8
  br label %4912
4449:
  store i64 0, ptr %36, align 8
  %4450 = load i64, ptr %62, align 8
  %4451 = add nsw i64 %4079, %2887
  %4452 = inttoptr i64 %4451 to ptr
  %4453 = load i32, ptr %4452, align 4
  %4454 = lshr i32 %4453, 1
  %4455 = icmp eq i32 %4454, 0
  br i1 %4455, label %4807, label %4456
4456:
  %4457 = zext nneg i32 %4454 to i64
  %4458 = and i64 %4085, 3
  %4459 = icmp eq i64 %4458, 0
  %4460 = and i32 %4084, 1
  %4461 = icmp ne i32 %4460, 0
  %4462 = and i64 %4085, 254
  %4463 = icmp samesign ult i64 %4462, 14
  %4464 = select i1 %4461, i1 true, i1 %4463
  %4465 = insertelement <8 x i32> poison, i32 %4084, i64 0
  %4466 = shufflevector <8 x i32> %4465, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %4821
4467:
  %4468 = load i64, ptr %101, align 8
  %4469 = icmp eq i64 %4902, %4822
  br i1 %4469, label %4788, label %4470
4470:
  %4471 = phi i64 [ %4683, %4721 ], [ %4468, %4467 ]
  %4472 = phi i64 [ %4725, %4721 ], [ %4822, %4467 ]
  %4473 = phi i64 [ %4724, %4721 ], [ %4902, %4467 ]
  %4474 = and i64 %4472, 1
  %4475 = and i64 %4474, %4473
  %4476 = icmp eq i64 %4475, 0
  br i1 %4476, label %4483, label %4477
4477:
  %4478 = shl i64 %4473, 32
  %4479 = ashr i64 %4478, 33
  %4480 = shl i64 %4472, 32
  %4481 = ashr i64 %4480, 33
  %4482 = sub nsw i64 %4479, %4481
  br label %4789
4483:
  %4484 = and i64 %4473, 1
  %4485 = icmp ne i64 %4484, 0
  %4486 = and i64 %4473, 255
  %4487 = icmp eq i64 %4486, 10
  %4488 = or i1 %4485, %4487
  %4489 = and i64 %4473, 2
  %4490 = icmp eq i64 %4489, 0
  %4491 = select i1 %4490, i64 4, i64 255
  %4492 = and i64 %4491, %4473
  %4493 = select i1 %4488, i64 1, i64 %4492
  %4494 = icmp ne i64 %4474, 0
  %4495 = and i64 %4472, 255
  %4496 = icmp eq i64 %4495, 10
  %4497 = or i1 %4494, %4496
  %4498 = and i64 %4472, 2
  %4499 = icmp eq i64 %4498, 0
  %4500 = select i1 %4499, i64 4, i64 255
  %4501 = and i64 %4500, %4472
  %4502 = select i1 %4497, i64 1, i64 %4501
  %4503 = icmp ne i64 %4493, %4502
  %4504 = icmp eq i64 %4493, 1
  %4505 = or i1 %4503, %4504
  br i1 %4505, label %4506, label %4557
4506:
  %4507 = icmp eq i64 %4493, %4502
  %4508 = icmp eq i64 %4493, 14
  %4509 = or i1 %4507, %4508
  %4510 = icmp eq i64 %4502, 14
  %4511 = or i1 %4510, %4509
  br i1 %4511, label %4514, label %4512
4512:
  %4513 = or i64 %4471, 1
  store i64 %4513, ptr %101, align 8
  br label %4514
4514:
  %4515 = phi i64 [ %4471, %4506 ], [ %4513, %4512 ]
  br i1 %4504, label %4521, label %4516
4516:
  %4517 = icmp samesign ult i64 %4493, 7
  br i1 %4517, label %4518, label %4521
4518:
  %4519 = getelementptr inbounds nuw i64, ptr @1, i64 %4493
  %4520 = load i64, ptr %4519, align 8
  br label %4521
4521:
  %4522 = phi i64 [ %4520, %4518 ], [ 2, %4514 ], [ 0, %4516 ]
  %4523 = icmp eq i64 %4502, 1
  br i1 %4523, label %4731, label %4726
4524:
  br i1 %4504, label %4530, label %4525
4525:
  %4526 = icmp samesign ult i64 %4493, 7
  br i1 %4526, label %4527, label %4530
4527:
  %4528 = getelementptr inbounds nuw i64, ptr @1, i64 %4493
  %4529 = load i64, ptr %4528, align 8
  br label %4530
4530:
  %4531 = phi i64 [ %4529, %4527 ], [ 2, %4524 ], [ 0, %4525 ]
  br i1 %4523, label %4739, label %4734
4532:
  br i1 %4504, label %4554, label %4557
4533:
  %4534 = shl i64 %4473, 32
  %4535 = ashr i64 %4534, 33
  br label %4555
4536:
  %4537 = ashr i64 %4473, 32
  %4538 = icmp eq i64 %4537, 0
  br i1 %4538, label %4539, label %4555
4539:
  %4540 = load i64, ptr %56, align 8
  %4541 = add i64 %4540, 200
  %4542 = inttoptr i64 %4541 to ptr
  %4543 = load i64, ptr %4542, align 8
  %4544 = lshr i64 %4473, 8
  %4545 = xor i64 %4544, -1
  %4546 = shl nsw i64 %4545, 3
  %4547 = add i64 %4543, %4546
  %4548 = inttoptr i64 %4547 to ptr
  %4549 = load i64, ptr %4548, align 8
  %4550 = add nsw i64 %4549, 40
  %4551 = inttoptr i64 %4550 to ptr
  %4552 = load i32, ptr %4551, align 4
  %4553 = sext i32 %4552 to i64
  br label %4555
4554:
  br i1 %4485, label %4533, label %4536
4555:
  %4556 = phi i64 [ %4535, %4533 ], [ %4553, %4539 ], [ %4537, %4536 ]
  br i1 %4494, label %4742, label %4745
4557:
  %4558 = phi i64 [ %4515, %4532 ], [ %4471, %4483 ]
  br i1 %4490, label %4561, label %4559
4559:
  %4560 = sub nsw i64 %4473, %4472
  br label %4789
4561:
  %4562 = icmp eq i64 %4493, 4
  %4563 = load i64, ptr %56, align 8
  %4564 = shl nsw i64 %4473, 1
  br i1 %4562, label %4567, label %4565
4565:
  %4566 = shl nsw i64 %4472, 1
  br label %4680
4567:
  %4568 = add i64 %4563, 4
  %4569 = add i64 %4568, %4564
  %4570 = inttoptr i64 %4569 to ptr
  %4571 = load i32, ptr %4570, align 4
  %4572 = shl nsw i64 %4472, 1
  %4573 = add i64 %4568, %4572
  %4574 = inttoptr i64 %4573 to ptr
  %4575 = load i32, ptr %4574, align 4
  %4576 = icmp eq i32 %4571, %4575
  br i1 %4576, label %4680, label %4577
4577:
  %4578 = add nsw i64 %4563, %4564
  %4579 = add i64 %4578, 4
  %4580 = inttoptr i64 %4579 to ptr
  %4581 = load i32, ptr %4580, align 4
  %4582 = zext i32 %4581 to i64
  %4583 = shl nuw nsw i64 %4582, 1
  %4584 = add nsw i64 %4583, %4563
  %4585 = add i64 %4584, 4
  %4586 = inttoptr i64 %4585 to ptr
  %4587 = load i32, ptr %4586, align 4
  %4588 = add nsw i64 %4563, %4572
  %4589 = add i64 %4588, 4
  %4590 = inttoptr i64 %4589 to ptr
  %4591 = load i32, ptr %4590, align 4
  %4592 = zext i32 %4591 to i64
  %4593 = shl nuw nsw i64 %4592, 1
  %4594 = add nsw i64 %4593, %4563
  %4595 = add i64 %4594, 4
  %4596 = inttoptr i64 %4595 to ptr
  %4597 = load i32, ptr %4596, align 4
  %4598 = icmp eq i32 %4597, 6
  %4599 = icmp eq i32 %4587, 6
  %4600 = and i1 %4599, %4598
  br i1 %4600, label %4680, label %4601
4601:
  %4602 = inttoptr i64 %4594 to ptr
  %4603 = load i32, ptr %4602, align 4
  %4604 = icmp ult i32 %4603, 2
  br i1 %4604, label %4639, label %4605
4605:
  %4606 = and i64 %4473, 5
  %4607 = icmp eq i64 %4606, 4
  br i1 %4607, label %4608, label %4622
4608:
  %4609 = inttoptr i64 %4578 to ptr
  %4610 = load i32, ptr %4609, align 4
  %4611 = and i32 %4610, 1
  %4612 = icmp eq i32 %4611, 0
  br i1 %4612, label %4622, label %4613
4613:
  %4614 = xor i32 %4610, %4603
  %4615 = icmp ult i32 %4614, 2
  br i1 %4615, label %4616, label %4639
4616:
  %4617 = add nsw i64 %4594, 8
  %4618 = inttoptr i64 %4617 to ptr
  %4619 = load i32, ptr %4618, align 4
  %4620 = and i32 %4619, 1
  %4621 = icmp eq i32 %4620, 0
  br i1 %4621, label %4677, label %4639
4622:
  %4623 = add nsw i64 %4584, 8
  %4624 = inttoptr i64 %4623 to ptr
  %4625 = load i32, ptr %4624, align 4
  %4626 = zext i32 %4625 to i64
  %4627 = and i32 %4625, 1
  %4628 = icmp ne i32 %4627, 0
  %4629 = and i64 %4626, 255
  %4630 = icmp eq i64 %4629, 10
  %4631 = or i1 %4628, %4630
  br i1 %4631, label %4639, label %4632
4632:
  %4633 = and i32 %4625, 2
  %4634 = icmp eq i32 %4633, 0
  %4635 = select i1 %4634, i64 4, i64 254
  %4636 = and i64 %4635, %4626
  %4637 = icmp ne i64 %4636, 6
  %4638 = or i1 %4637, %4598
  br i1 %4638, label %4639, label %4677
4639:
  %4640 = inttoptr i64 %4584 to ptr
  %4641 = load i32, ptr %4640, align 4
  %4642 = icmp ult i32 %4641, 2
  br i1 %4642, label %4680, label %4643
4643:
  %4644 = and i64 %4472, 7
  %4645 = icmp eq i64 %4644, 4
  br i1 %4645, label %4646, label %4660
4646:
  %4647 = inttoptr i64 %4588 to ptr
  %4648 = load i32, ptr %4647, align 4
  %4649 = and i32 %4648, 1
  %4650 = icmp eq i32 %4649, 0
  br i1 %4650, label %4660, label %4651
4651:
  %4652 = xor i32 %4648, %4641
  %4653 = icmp ult i32 %4652, 2
  br i1 %4653, label %4654, label %4680
4654:
  %4655 = add nsw i64 %4584, 8
  %4656 = inttoptr i64 %4655 to ptr
  %4657 = load i32, ptr %4656, align 4
  %4658 = and i32 %4657, 1
  %4659 = icmp eq i32 %4658, 0
  br i1 %4659, label %4677, label %4680
4660:
  %4661 = add nsw i64 %4594, 8
  %4662 = inttoptr i64 %4661 to ptr
  %4663 = load i32, ptr %4662, align 4
  %4664 = zext i32 %4663 to i64
  %4665 = and i32 %4663, 1
  %4666 = icmp ne i32 %4665, 0
  %4667 = and i64 %4664, 255
  %4668 = icmp eq i64 %4667, 10
  %4669 = or i1 %4666, %4668
  br i1 %4669, label %4680, label %4670
4670:
  %4671 = and i32 %4663, 2
  %4672 = icmp eq i32 %4671, 0
  %4673 = select i1 %4672, i64 4, i64 254
  %4674 = and i64 %4673, %4664
  %4675 = icmp eq i64 %4674, 6
  br i1 %4675, label %4676, label %4680
4676:
  br i1 %4599, label %4680, label %4677
4677:
  %4678 = or i64 %4558, 1
  store i64 %4678, ptr %101, align 8
  %4679 = load i64, ptr %56, align 8
  br label %4680
4680:
  %4681 = phi i64 [ %4566, %4565 ], [ %4572, %4660 ], [ %4572, %4670 ], [ %4572, %4639 ], [ %4572, %4651 ], [ %4572, %4577 ], [ %4572, %4676 ], [ %4572, %4677 ], [ %4572, %4567 ], [ %4572, %4654 ]
  %4682 = phi i64 [ %4563, %4565 ], [ %4563, %4660 ], [ %4563, %4670 ], [ %4563, %4639 ], [ %4563, %4651 ], [ %4563, %4577 ], [ %4563, %4676 ], [ %4679, %4677 ], [ %4563, %4567 ], [ %4563, %4654 ]
  %4683 = phi i64 [ %4558, %4565 ], [ %4558, %4660 ], [ %4558, %4670 ], [ %4558, %4639 ], [ %4558, %4651 ], [ %4558, %4577 ], [ %4558, %4676 ], [ %4678, %4677 ], [ %4558, %4567 ], [ %4558, %4654 ]
  %4684 = phi i1 [ false, %4565 ], [ true, %4660 ], [ true, %4670 ], [ true, %4639 ], [ true, %4651 ], [ true, %4577 ], [ true, %4676 ], [ true, %4677 ], [ false, %4567 ], [ true, %4654 ]
  %4685 = add nsw i64 %4682, %4564
  %4686 = inttoptr i64 %4685 to ptr
  %4687 = load i32, ptr %4686, align 4
  %4688 = lshr i32 %4687, 1
  %4689 = zext nneg i32 %4688 to i64
  %4690 = add nsw i64 %4682, %4681
  %4691 = inttoptr i64 %4690 to ptr
  %4692 = load i32, ptr %4691, align 4
  %4693 = lshr i32 %4692, 1
  %4694 = icmp eq i32 %4688, %4693
  br i1 %4694, label %4698, label %4695
4695:
  %4696 = zext nneg i32 %4693 to i64
  %4697 = sub nsw i64 %4689, %4696
  br label %4789
4698:
  br i1 %4684, label %4699, label %4707
4699:
  %4700 = add i64 %4685, 4
  %4701 = inttoptr i64 %4700 to ptr
  %4702 = load i32, ptr %4701, align 4
  %4703 = add i64 %4690, 4
  %4704 = inttoptr i64 %4703 to ptr
  %4705 = load i32, ptr %4704, align 4
  %4706 = icmp eq i32 %4702, %4705
  br i1 %4706, label %4788, label %4721
4707:
  %4708 = add nsw i64 %4685, 8
  %4709 = add nsw i64 %4690, 8
  br label %4766
4710:
  %4711 = sub nsw i64 %4473, %4472
  br label %4789
4712:
  %4713 = shl i64 %4786, 2
  %4714 = add i64 %4713, %4708
  %4715 = inttoptr i64 %4714 to ptr
  %4716 = load i32, ptr %4715, align 4
  %4717 = add i64 %4713, %4709
  %4718 = inttoptr i64 %4717 to ptr
  %4719 = load i32, ptr %4718, align 4
  %4720 = icmp eq i32 %4716, %4719
  br i1 %4720, label %4788, label %4721
4721:
  %4722 = phi i32 [ %4719, %4712 ], [ %4705, %4699 ]
  %4723 = phi i32 [ %4716, %4712 ], [ %4702, %4699 ]
  %4724 = zext i32 %4723 to i64
  %4725 = zext i32 %4722 to i64
  br label %4470
4726:
  %4727 = icmp samesign ult i64 %4502, 7
  br i1 %4727, label %4728, label %4731
4728:
  %4729 = getelementptr inbounds nuw i64, ptr @1, i64 %4502
  %4730 = load i64, ptr %4729, align 8
  br label %4731
4731:
  %4732 = phi i64 [ %4730, %4728 ], [ 2, %4521 ], [ 0, %4726 ]
  %4733 = icmp eq i64 %4522, %4732
  br i1 %4733, label %4532, label %4524
4734:
  %4735 = icmp samesign ult i64 %4502, 7
  br i1 %4735, label %4736, label %4739
4736:
  %4737 = getelementptr inbounds nuw i64, ptr @0, i64 %4502
  %4738 = load i64, ptr %4737, align 8
  br label %4739
4739:
  %4740 = phi i64 [ %4738, %4736 ], [ -2, %4530 ], [ 0, %4734 ]
  %4741 = add nsw i64 %4740, %4531
  br label %4789
4742:
  %4743 = shl i64 %4472, 32
  %4744 = ashr i64 %4743, 33
  br label %4763
4745:
  %4746 = ashr i64 %4472, 32
  %4747 = icmp eq i64 %4746, 0
  br i1 %4747, label %4748, label %4763
4748:
  %4749 = load i64, ptr %56, align 8
  %4750 = add i64 %4749, 200
  %4751 = inttoptr i64 %4750 to ptr
  %4752 = load i64, ptr %4751, align 8
  %4753 = lshr i64 %4472, 8
  %4754 = xor i64 %4753, -1
  %4755 = shl nsw i64 %4754, 3
  %4756 = add i64 %4752, %4755
  %4757 = inttoptr i64 %4756 to ptr
  %4758 = load i64, ptr %4757, align 8
  %4759 = add nsw i64 %4758, 40
  %4760 = inttoptr i64 %4759 to ptr
  %4761 = load i32, ptr %4760, align 4
  %4762 = sext i32 %4761 to i64
  br label %4763
4763:
  %4764 = phi i64 [ %4744, %4742 ], [ %4762, %4748 ], [ %4746, %4745 ]
  %4765 = sub nsw i64 %4556, %4764
  br label %4789
4766:
  %4767 = phi i64 [ 0, %4707 ], [ %4783, %4782 ]
  %4768 = shl nsw i64 %4767, 2
  %4769 = add nsw i64 %4768, %4708
  %4770 = add nsw i64 %4768, %4709
  %4771 = inttoptr i64 %4769 to ptr
  %4772 = load <8 x i32>, ptr %4771, align 4
  %4773 = inttoptr i64 %4770 to ptr
  %4774 = load <8 x i32>, ptr %4773, align 4
  %4775 = icmp ne <8 x i32> %4772, %4774
  %4776 = bitcast <8 x i1> %4775 to i8
  %4777 = icmp eq i8 %4776, 0
  br i1 %4777, label %4782, label %4778
4778:
  %4779 = tail call i8 @llvm.cttz.i8(i8 %4776, i1 true)
  %4780 = zext nneg i8 %4779 to i64
  %4781 = or disjoint i64 %4767, %4780
  br label %4785
4782:
  %4783 = add nuw nsw i64 %4767, 8
  %4784 = icmp samesign ult i64 %4783, %4689
  br i1 %4784, label %4766, label %4785
4785:
  %4786 = phi i64 [ %4781, %4778 ], [ %4783, %4782 ]
  %4787 = icmp slt i64 %4786, %4689
  br i1 %4787, label %4712, label %4710
4788:
  store i64 %4468, ptr %101, align 8
  br label %4793
4789:
  %4790 = phi i64 [ %4482, %4477 ], [ %4741, %4739 ], [ %4765, %4763 ], [ %4560, %4559 ], [ %4697, %4695 ], [ %4711, %4710 ]
  store i64 %4468, ptr %101, align 8
  %4791 = icmp slt i64 %4790, 0
  br i1 %4791, label %4792, label %4793
4792:
  store i64 %4450, ptr %62, align 8
  br label %4793
4793:
  %4794 = phi i64 [ %4902, %4792 ], [ %4822, %4789 ], [ %4822, %4788 ]
  %4795 = icmp eq i64 %4902, %4794
  br i1 %4795, label %4796, label %4800
4796:
  %4797 = load i64, ptr %62, align 8
  %4798 = inttoptr i64 %4797 to ptr
  store i32 %4830, ptr %4798, align 4
  %4799 = add nsw i64 %4797, 4
  store i64 %4799, ptr %62, align 8
  br label %4800
4800:
  %4801 = icmp eq i64 %4824, %4457
  br i1 %4801, label %4802, label %4821
4802:
  %4803 = load i64, ptr %62, align 8
  %4804 = load i64, ptr %56, align 8
  %4805 = add nsw i64 %4804, %2887
  %4806 = inttoptr i64 %4805 to ptr
  br label %4807
4807:
  %4808 = phi ptr [ %4806, %4802 ], [ %4452, %4449 ]
  %4809 = phi i64 [ %4803, %4802 ], [ %4450, %4449 ]
  %4810 = phi i64 [ %4794, %4802 ], [ 0, %4449 ]
  %4811 = sub nsw i64 %4809, %4450
  %4812 = load i32, ptr %4808, align 4
  %4813 = lshr i32 %4812, 1
  %4814 = zext nneg i32 %4813 to i64
  %4815 = shl nuw nsw i64 %4814, 2
  %4816 = icmp eq i64 %4811, %4815
  br i1 %4816, label %4817, label %4818
4817:
  store i64 %4450, ptr %62, align 8
  br label %4904
4818:
  store i64 0, ptr %36, align 8
  call fastcc void @7(ptr %36, i64 %1, i64 %4450, i64 0)
  %4819 = load i64, ptr %36, align 8
  %4820 = shl i64 %4819, 32
  br label %4904
4821:
  %4822 = phi i64 [ 0, %4456 ], [ %4794, %4800 ]
  %4823 = phi i64 [ 0, %4456 ], [ %4824, %4800 ]
  %4824 = add nuw nsw i64 %4823, 1
  %4825 = load i64, ptr %56, align 8
  %4826 = shl i64 %4823, 2
  %4827 = add nuw nsw i64 %4074, %4826
  %4828 = add i64 %4827, %4825
  %4829 = inttoptr i64 %4828 to ptr
  %4830 = load i32, ptr %4829, align 4
  %4831 = zext i32 %4830 to i64
  store i64 0, ptr %35, align 8
  %4832 = add i64 %4825, 376
  %4833 = inttoptr i64 %4832 to ptr
  %4834 = load i64, ptr %4833, align 8
  %4835 = icmp eq i64 %4834, %4831
  br i1 %4835, label %4901, label %4836
4836:
  br i1 %4459, label %4859, label %4837
4837:
  br i1 %4464, label %4901, label %4838
4838:
  %4839 = shl nuw nsw i64 %4831, 1
  %4840 = add nsw i64 %4839, %4825
  %4841 = add i64 %4840, 4
  %4842 = inttoptr i64 %4841 to ptr
  %4843 = load i32, ptr %4842, align 4
  %4844 = zext i32 %4843 to i64
  %4845 = shl nuw nsw i64 %4844, 1
  %4846 = add nsw i64 %4845, %4825
  %4847 = add nsw i64 %4846, 8
  %4848 = inttoptr i64 %4846 to ptr
  %4849 = load i32, ptr %4848, align 4
  %4850 = lshr i32 %4849, 1
  %4851 = zext nneg i32 %4850 to i64
  br label %4877
4852:
  %4853 = add nsw i64 %4840, 8
  %4854 = shl i64 %4894, 2
  %4855 = add i64 %4853, %4854
  %4856 = inttoptr i64 %4855 to ptr
  %4857 = load i32, ptr %4856, align 4
  %4858 = zext i32 %4857 to i64
  br label %4896
4859:
  %4860 = xor i64 %4831, -2960836687051489901
  %4861 = zext i64 %4860 to i128
  %4862 = mul nuw i128 %4861, %4087
  %4863 = lshr i128 %4862, 64
  %4864 = xor i128 %4863, %4862
  %4865 = trunc i128 %4864 to i64
  %4866 = and i64 %4865, 262128
  %4867 = add nsw i64 %99, %4866
  %4868 = inttoptr i64 %4867 to ptr
  %4869 = load i64, ptr %4868, align 8
  %4870 = shl nuw i64 %4831, 32
  %4871 = or disjoint i64 %4870, %4085
  %4872 = icmp eq i64 %4869, %4871
  br i1 %4872, label %4873, label %4899
4873:
  %4874 = add i64 %4867, 8
  %4875 = inttoptr i64 %4874 to ptr
  %4876 = load i64, ptr %4875, align 8
  br label %4896
4877:
  %4878 = phi i64 [ 0, %4838 ], [ %4891, %4890 ]
  %4879 = shl nsw i64 %4878, 2
  %4880 = add nsw i64 %4847, %4879
  %4881 = inttoptr i64 %4880 to ptr
  %4882 = load <8 x i32>, ptr %4881, align 4
  %4883 = icmp eq <8 x i32> %4882, %4466
  %4884 = bitcast <8 x i1> %4883 to i8
  %4885 = icmp eq i8 %4884, 0
  br i1 %4885, label %4890, label %4886
4886:
  %4887 = tail call i8 @llvm.cttz.i8(i8 %4884, i1 true)
  %4888 = zext nneg i8 %4887 to i64
  %4889 = or disjoint i64 %4878, %4888
  br label %4893
4890:
  %4891 = add nuw nsw i64 %4878, 8
  %4892 = icmp samesign ult i64 %4891, %4851
  br i1 %4892, label %4877, label %4893
4893:
  %4894 = phi i64 [ %4889, %4886 ], [ %4891, %4890 ]
  %4895 = icmp slt i64 %4894, %4851
  br i1 %4895, label %4852, label %4896
4896:
  %4897 = phi i64 [ %4085, %4893 ], [ %4876, %4873 ], [ %4858, %4852 ]
  %4898 = icmp eq i64 %4897, 0
  br i1 %4898, label %4899, label %4901
4899:
  call fastcc void @6(ptr %35, i64 %1, i64 %4085, i64 %4831)
  %4900 = load i64, ptr %35, align 8
  br label %4901
4901:
  %4902 = phi i64 [ %4085, %4821 ], [ %4897, %4896 ], [ %4900, %4899 ], [ %4085, %4837 ]
  %4903 = icmp eq i64 %4823, 0
  br i1 %4903, label %4792, label %4467
4904:
  %4905 = phi i64 [ %4820, %4818 ], [ %4073, %4817 ]
  %4906 = or i64 %4905, %4810
  %4907 = load i64, ptr %101, align 8
  %4908 = icmp eq i64 %4907, 0
  br i1 %4908, label %4909, label %4912
4909:
  store i64 %4096, ptr %4094, align 8
  %4910 = add i64 %4093, 8
  %4911 = inttoptr i64 %4910 to ptr
  store i64 %4906, ptr %4911, align 8
  br label %4912
4912:
  %4913 = phi i64 [ %4448, %4445 ], [ %4906, %4909 ], [ %4906, %4904 ]
  %4914 = and i64 %4913, 4294967295
  %4915 = icmp eq i64 %4077, 0
  br i1 %4915, label %4417, label %4098
4916:
  %4917 = shl nuw nsw i64 %4432, 2
  %4918 = add nsw i64 %4917, %4422
  store i64 %4918, ptr %62, align 8
  br label %4436
4919:
  %4920 = phi i64 [ %4922, %4919 ], [ %4434, %4421 ]
  %4921 = phi i64 [ %4923, %4919 ], [ 0, %4421 ]
  %4922 = add nsw i64 %4920, -1
  %4923 = add nuw nsw i64 %4921, 8
  %4924 = shl nsw i64 %4921, 2
  %4925 = add nsw i64 %4428, %4924
  %4926 = add nsw i64 %4924, %4422
  %4927 = inttoptr i64 %4925 to ptr
  %4928 = load <8 x i32>, ptr %4927, align 4
  %4929 = inttoptr i64 %4926 to ptr
  store <8 x i32> %4928, ptr %4929, align 4
  %4930 = icmp samesign ugt i64 %4920, 1
  br i1 %4930, label %4919, label %4916
4931:
  %4932 = phi ptr [ %2889, %4038 ], [ %4444, %4439 ], [ %2889, %4047 ], [ %2889, %4041 ]
  %4933 = phi i64 [ %2887, %4038 ], [ %4442, %4439 ], [ %2887, %4047 ], [ %2887, %4041 ]
  %4934 = phi i64 [ %2881, %4038 ], [ %4440, %4439 ], [ %2881, %4047 ], [ %2881, %4041 ]
  store i64 0, ptr %34, align 8
  %4935 = load i64, ptr %62, align 8
  %4936 = load i32, ptr %4932, align 4
  %4937 = lshr i32 %4936, 1
  %4938 = icmp eq i32 %4937, 0
  br i1 %4938, label %5289, label %4939
4939:
  %4940 = zext nneg i32 %4937 to i64
  %4941 = add i64 %4933, 8
  %4942 = and i32 %143, 1
  %4943 = icmp ne i32 %4942, 0
  %4944 = and i64 %144, 254
  %4945 = icmp samesign ult i64 %4944, 14
  %4946 = select i1 %4943, i1 true, i1 %4945
  %4947 = insertelement <8 x i32> poison, i32 %143, i64 0
  %4948 = shufflevector <8 x i32> %4947, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %5302
4949:
  %4950 = load i64, ptr %101, align 8
  %4951 = icmp eq i64 %5383, %5303
  br i1 %4951, label %5270, label %4952
4952:
  %4953 = phi i64 [ %5165, %5203 ], [ %4950, %4949 ]
  %4954 = phi i64 [ %5207, %5203 ], [ %5303, %4949 ]
  %4955 = phi i64 [ %5206, %5203 ], [ %5383, %4949 ]
  %4956 = and i64 %4954, 1
  %4957 = and i64 %4956, %4955
  %4958 = icmp eq i64 %4957, 0
  br i1 %4958, label %4965, label %4959
4959:
  %4960 = shl i64 %4955, 32
  %4961 = ashr i64 %4960, 33
  %4962 = shl i64 %4954, 32
  %4963 = ashr i64 %4962, 33
  %4964 = sub nsw i64 %4961, %4963
  br label %5271
4965:
  %4966 = and i64 %4955, 1
  %4967 = icmp ne i64 %4966, 0
  %4968 = and i64 %4955, 255
  %4969 = icmp eq i64 %4968, 10
  %4970 = or i1 %4967, %4969
  %4971 = and i64 %4955, 2
  %4972 = icmp eq i64 %4971, 0
  %4973 = select i1 %4972, i64 4, i64 255
  %4974 = and i64 %4973, %4955
  %4975 = select i1 %4970, i64 1, i64 %4974
  %4976 = icmp ne i64 %4956, 0
  %4977 = and i64 %4954, 255
  %4978 = icmp eq i64 %4977, 10
  %4979 = or i1 %4976, %4978
  %4980 = and i64 %4954, 2
  %4981 = icmp eq i64 %4980, 0
  %4982 = select i1 %4981, i64 4, i64 255
  %4983 = and i64 %4982, %4954
  %4984 = select i1 %4979, i64 1, i64 %4983
  %4985 = icmp ne i64 %4975, %4984
  %4986 = icmp eq i64 %4975, 1
  %4987 = or i1 %4985, %4986
  br i1 %4987, label %4988, label %5039
4988:
  %4989 = icmp eq i64 %4975, %4984
  %4990 = icmp eq i64 %4975, 14
  %4991 = or i1 %4989, %4990
  %4992 = icmp eq i64 %4984, 14
  %4993 = or i1 %4992, %4991
  br i1 %4993, label %4996, label %4994
4994:
  %4995 = or i64 %4953, 1
  store i64 %4995, ptr %101, align 8
  br label %4996
4996:
  %4997 = phi i64 [ %4953, %4988 ], [ %4995, %4994 ]
  br i1 %4986, label %5003, label %4998
4998:
  %4999 = icmp samesign ult i64 %4975, 7
  br i1 %4999, label %5000, label %5003
5000:
  %5001 = getelementptr inbounds nuw i64, ptr @1, i64 %4975
  %5002 = load i64, ptr %5001, align 8
  br label %5003
5003:
  %5004 = phi i64 [ %5002, %5000 ], [ 2, %4996 ], [ 0, %4998 ]
  %5005 = icmp eq i64 %4984, 1
  br i1 %5005, label %5213, label %5208
5006:
  br i1 %4986, label %5012, label %5007
5007:
  %5008 = icmp samesign ult i64 %4975, 7
  br i1 %5008, label %5009, label %5012
5009:
  %5010 = getelementptr inbounds nuw i64, ptr @1, i64 %4975
  %5011 = load i64, ptr %5010, align 8
  br label %5012
5012:
  %5013 = phi i64 [ %5011, %5009 ], [ 2, %5006 ], [ 0, %5007 ]
  br i1 %5005, label %5221, label %5216
5014:
  br i1 %4986, label %5036, label %5039
5015:
  %5016 = shl i64 %4955, 32
  %5017 = ashr i64 %5016, 33
  br label %5037
5018:
  %5019 = ashr i64 %4955, 32
  %5020 = icmp eq i64 %5019, 0
  br i1 %5020, label %5021, label %5037
5021:
  %5022 = load i64, ptr %56, align 8
  %5023 = add i64 %5022, 200
  %5024 = inttoptr i64 %5023 to ptr
  %5025 = load i64, ptr %5024, align 8
  %5026 = lshr i64 %4955, 8
  %5027 = xor i64 %5026, -1
  %5028 = shl nsw i64 %5027, 3
  %5029 = add i64 %5025, %5028
  %5030 = inttoptr i64 %5029 to ptr
  %5031 = load i64, ptr %5030, align 8
  %5032 = add nsw i64 %5031, 40
  %5033 = inttoptr i64 %5032 to ptr
  %5034 = load i32, ptr %5033, align 4
  %5035 = sext i32 %5034 to i64
  br label %5037
5036:
  br i1 %4967, label %5015, label %5018
5037:
  %5038 = phi i64 [ %5017, %5015 ], [ %5035, %5021 ], [ %5019, %5018 ]
  br i1 %4976, label %5224, label %5227
5039:
  %5040 = phi i64 [ %4997, %5014 ], [ %4953, %4965 ]
  br i1 %4972, label %5043, label %5041
5041:
  %5042 = sub nsw i64 %4955, %4954
  br label %5271
5043:
  %5044 = icmp eq i64 %4975, 4
  %5045 = load i64, ptr %56, align 8
  %5046 = shl nsw i64 %4955, 1
  br i1 %5044, label %5049, label %5047
5047:
  %5048 = shl nsw i64 %4954, 1
  br label %5162
5049:
  %5050 = add i64 %5045, 4
  %5051 = add i64 %5050, %5046
  %5052 = inttoptr i64 %5051 to ptr
  %5053 = load i32, ptr %5052, align 4
  %5054 = shl nsw i64 %4954, 1
  %5055 = add i64 %5050, %5054
  %5056 = inttoptr i64 %5055 to ptr
  %5057 = load i32, ptr %5056, align 4
  %5058 = icmp eq i32 %5053, %5057
  br i1 %5058, label %5162, label %5059
5059:
  %5060 = add nsw i64 %5045, %5046
  %5061 = add i64 %5060, 4
  %5062 = inttoptr i64 %5061 to ptr
  %5063 = load i32, ptr %5062, align 4
  %5064 = zext i32 %5063 to i64
  %5065 = shl nuw nsw i64 %5064, 1
  %5066 = add nsw i64 %5065, %5045
  %5067 = add i64 %5066, 4
  %5068 = inttoptr i64 %5067 to ptr
  %5069 = load i32, ptr %5068, align 4
  %5070 = add nsw i64 %5045, %5054
  %5071 = add i64 %5070, 4
  %5072 = inttoptr i64 %5071 to ptr
  %5073 = load i32, ptr %5072, align 4
  %5074 = zext i32 %5073 to i64
  %5075 = shl nuw nsw i64 %5074, 1
  %5076 = add nsw i64 %5075, %5045
  %5077 = add i64 %5076, 4
  %5078 = inttoptr i64 %5077 to ptr
  %5079 = load i32, ptr %5078, align 4
  %5080 = icmp eq i32 %5079, 6
  %5081 = icmp eq i32 %5069, 6
  %5082 = and i1 %5081, %5080
  br i1 %5082, label %5162, label %5083
5083:
  %5084 = inttoptr i64 %5076 to ptr
  %5085 = load i32, ptr %5084, align 4
  %5086 = icmp ult i32 %5085, 2
  br i1 %5086, label %5121, label %5087
5087:
  %5088 = and i64 %4955, 5
  %5089 = icmp eq i64 %5088, 4
  br i1 %5089, label %5090, label %5104
5090:
  %5091 = inttoptr i64 %5060 to ptr
  %5092 = load i32, ptr %5091, align 4
  %5093 = and i32 %5092, 1
  %5094 = icmp eq i32 %5093, 0
  br i1 %5094, label %5104, label %5095
5095:
  %5096 = xor i32 %5092, %5085
  %5097 = icmp ult i32 %5096, 2
  br i1 %5097, label %5098, label %5121
5098:
  %5099 = add nsw i64 %5076, 8
  %5100 = inttoptr i64 %5099 to ptr
  %5101 = load i32, ptr %5100, align 4
  %5102 = and i32 %5101, 1
  %5103 = icmp eq i32 %5102, 0
  br i1 %5103, label %5159, label %5121
5104:
  %5105 = add nsw i64 %5066, 8
  %5106 = inttoptr i64 %5105 to ptr
  %5107 = load i32, ptr %5106, align 4
  %5108 = zext i32 %5107 to i64
  %5109 = and i32 %5107, 1
  %5110 = icmp ne i32 %5109, 0
  %5111 = and i64 %5108, 255
  %5112 = icmp eq i64 %5111, 10
  %5113 = or i1 %5110, %5112
  br i1 %5113, label %5121, label %5114
5114:
  %5115 = and i32 %5107, 2
  %5116 = icmp eq i32 %5115, 0
  %5117 = select i1 %5116, i64 4, i64 254
  %5118 = and i64 %5117, %5108
  %5119 = icmp ne i64 %5118, 6
  %5120 = or i1 %5119, %5080
  br i1 %5120, label %5121, label %5159
5121:
  %5122 = inttoptr i64 %5066 to ptr
  %5123 = load i32, ptr %5122, align 4
  %5124 = icmp ult i32 %5123, 2
  br i1 %5124, label %5162, label %5125
5125:
  %5126 = and i64 %4954, 7
  %5127 = icmp eq i64 %5126, 4
  br i1 %5127, label %5128, label %5142
5128:
  %5129 = inttoptr i64 %5070 to ptr
  %5130 = load i32, ptr %5129, align 4
  %5131 = and i32 %5130, 1
  %5132 = icmp eq i32 %5131, 0
  br i1 %5132, label %5142, label %5133
5133:
  %5134 = xor i32 %5130, %5123
  %5135 = icmp ult i32 %5134, 2
  br i1 %5135, label %5136, label %5162
5136:
  %5137 = add nsw i64 %5066, 8
  %5138 = inttoptr i64 %5137 to ptr
  %5139 = load i32, ptr %5138, align 4
  %5140 = and i32 %5139, 1
  %5141 = icmp eq i32 %5140, 0
  br i1 %5141, label %5159, label %5162
5142:
  %5143 = add nsw i64 %5076, 8
  %5144 = inttoptr i64 %5143 to ptr
  %5145 = load i32, ptr %5144, align 4
  %5146 = zext i32 %5145 to i64
  %5147 = and i32 %5145, 1
  %5148 = icmp ne i32 %5147, 0
  %5149 = and i64 %5146, 255
  %5150 = icmp eq i64 %5149, 10
  %5151 = or i1 %5148, %5150
  br i1 %5151, label %5162, label %5152
5152:
  %5153 = and i32 %5145, 2
  %5154 = icmp eq i32 %5153, 0
  %5155 = select i1 %5154, i64 4, i64 254
  %5156 = and i64 %5155, %5146
  %5157 = icmp eq i64 %5156, 6
  br i1 %5157, label %5158, label %5162
5158:
  br i1 %5081, label %5162, label %5159
5159:
  %5160 = or i64 %5040, 1
  store i64 %5160, ptr %101, align 8
  %5161 = load i64, ptr %56, align 8
  br label %5162
5162:
  %5163 = phi i64 [ %5048, %5047 ], [ %5054, %5142 ], [ %5054, %5152 ], [ %5054, %5121 ], [ %5054, %5133 ], [ %5054, %5059 ], [ %5054, %5158 ], [ %5054, %5159 ], [ %5054, %5049 ], [ %5054, %5136 ]
  %5164 = phi i64 [ %5045, %5047 ], [ %5045, %5142 ], [ %5045, %5152 ], [ %5045, %5121 ], [ %5045, %5133 ], [ %5045, %5059 ], [ %5045, %5158 ], [ %5161, %5159 ], [ %5045, %5049 ], [ %5045, %5136 ]
  %5165 = phi i64 [ %5040, %5047 ], [ %5040, %5142 ], [ %5040, %5152 ], [ %5040, %5121 ], [ %5040, %5133 ], [ %5040, %5059 ], [ %5040, %5158 ], [ %5160, %5159 ], [ %5040, %5049 ], [ %5040, %5136 ]
  %5166 = phi i1 [ false, %5047 ], [ true, %5142 ], [ true, %5152 ], [ true, %5121 ], [ true, %5133 ], [ true, %5059 ], [ true, %5158 ], [ true, %5159 ], [ false, %5049 ], [ true, %5136 ]
  %5167 = add nsw i64 %5164, %5046
  %5168 = inttoptr i64 %5167 to ptr
  %5169 = load i32, ptr %5168, align 4
  %5170 = lshr i32 %5169, 1
  %5171 = zext nneg i32 %5170 to i64
  %5172 = add nsw i64 %5164, %5163
  %5173 = inttoptr i64 %5172 to ptr
  %5174 = load i32, ptr %5173, align 4
  %5175 = lshr i32 %5174, 1
  %5176 = icmp eq i32 %5170, %5175
  br i1 %5176, label %5180, label %5177
5177:
  %5178 = zext nneg i32 %5175 to i64
  %5179 = sub nsw i64 %5171, %5178
  br label %5271
5180:
  br i1 %5166, label %5181, label %5189
5181:
  %5182 = add i64 %5167, 4
  %5183 = inttoptr i64 %5182 to ptr
  %5184 = load i32, ptr %5183, align 4
  %5185 = add i64 %5172, 4
  %5186 = inttoptr i64 %5185 to ptr
  %5187 = load i32, ptr %5186, align 4
  %5188 = icmp eq i32 %5184, %5187
  br i1 %5188, label %5270, label %5203
5189:
  %5190 = add nsw i64 %5167, 8
  %5191 = add nsw i64 %5172, 8
  br label %5248
5192:
  %5193 = sub nsw i64 %4955, %4954
  br label %5271
5194:
  %5195 = shl i64 %5268, 2
  %5196 = add i64 %5195, %5190
  %5197 = inttoptr i64 %5196 to ptr
  %5198 = load i32, ptr %5197, align 4
  %5199 = add i64 %5195, %5191
  %5200 = inttoptr i64 %5199 to ptr
  %5201 = load i32, ptr %5200, align 4
  %5202 = icmp eq i32 %5198, %5201
  br i1 %5202, label %5270, label %5203
5203:
  %5204 = phi i32 [ %5201, %5194 ], [ %5187, %5181 ]
  %5205 = phi i32 [ %5198, %5194 ], [ %5184, %5181 ]
  %5206 = zext i32 %5205 to i64
  %5207 = zext i32 %5204 to i64
  br label %4952
5208:
  %5209 = icmp samesign ult i64 %4984, 7
  br i1 %5209, label %5210, label %5213
5210:
  %5211 = getelementptr inbounds nuw i64, ptr @1, i64 %4984
  %5212 = load i64, ptr %5211, align 8
  br label %5213
5213:
  %5214 = phi i64 [ %5212, %5210 ], [ 2, %5003 ], [ 0, %5208 ]
  %5215 = icmp eq i64 %5004, %5214
  br i1 %5215, label %5014, label %5006
5216:
  %5217 = icmp samesign ult i64 %4984, 7
  br i1 %5217, label %5218, label %5221
5218:
  %5219 = getelementptr inbounds nuw i64, ptr @0, i64 %4984
  %5220 = load i64, ptr %5219, align 8
  br label %5221
5221:
  %5222 = phi i64 [ %5220, %5218 ], [ -2, %5012 ], [ 0, %5216 ]
  %5223 = add nsw i64 %5222, %5013
  br label %5271
5224:
  %5225 = shl i64 %4954, 32
  %5226 = ashr i64 %5225, 33
  br label %5245
5227:
  %5228 = ashr i64 %4954, 32
  %5229 = icmp eq i64 %5228, 0
  br i1 %5229, label %5230, label %5245
5230:
  %5231 = load i64, ptr %56, align 8
  %5232 = add i64 %5231, 200
  %5233 = inttoptr i64 %5232 to ptr
  %5234 = load i64, ptr %5233, align 8
  %5235 = lshr i64 %4954, 8
  %5236 = xor i64 %5235, -1
  %5237 = shl nsw i64 %5236, 3
  %5238 = add i64 %5234, %5237
  %5239 = inttoptr i64 %5238 to ptr
  %5240 = load i64, ptr %5239, align 8
  %5241 = add nsw i64 %5240, 40
  %5242 = inttoptr i64 %5241 to ptr
  %5243 = load i32, ptr %5242, align 4
  %5244 = sext i32 %5243 to i64
  br label %5245
5245:
  %5246 = phi i64 [ %5226, %5224 ], [ %5244, %5230 ], [ %5228, %5227 ]
  %5247 = sub nsw i64 %5038, %5246
  br label %5271
5248:
  %5249 = phi i64 [ 0, %5189 ], [ %5265, %5264 ]
  %5250 = shl nsw i64 %5249, 2
  %5251 = add nsw i64 %5250, %5190
  %5252 = add nsw i64 %5250, %5191
  %5253 = inttoptr i64 %5251 to ptr
  %5254 = load <8 x i32>, ptr %5253, align 4
  %5255 = inttoptr i64 %5252 to ptr
  %5256 = load <8 x i32>, ptr %5255, align 4
  %5257 = icmp ne <8 x i32> %5254, %5256
  %5258 = bitcast <8 x i1> %5257 to i8
  %5259 = icmp eq i8 %5258, 0
  br i1 %5259, label %5264, label %5260
5260:
  %5261 = tail call i8 @llvm.cttz.i8(i8 %5258, i1 true)
  %5262 = zext nneg i8 %5261 to i64
  %5263 = or disjoint i64 %5249, %5262
  br label %5267
5264:
  %5265 = add nuw nsw i64 %5249, 8
  %5266 = icmp samesign ult i64 %5265, %5171
  br i1 %5266, label %5248, label %5267
5267:
  %5268 = phi i64 [ %5263, %5260 ], [ %5265, %5264 ]
  %5269 = icmp slt i64 %5268, %5171
  br i1 %5269, label %5194, label %5192
5270:
  store i64 %4950, ptr %101, align 8
  br label %5275
5271:
  %5272 = phi i64 [ %4964, %4959 ], [ %5223, %5221 ], [ %5247, %5245 ], [ %5042, %5041 ], [ %5179, %5177 ], [ %5193, %5192 ]
  store i64 %4950, ptr %101, align 8
  %5273 = icmp slt i64 %5272, 0
  br i1 %5273, label %5274, label %5275
5274:
  store i64 %4935, ptr %62, align 8
  br label %5275
5275:
  %5276 = phi i64 [ %5383, %5274 ], [ %5303, %5271 ], [ %5303, %5270 ]
  %5277 = icmp eq i64 %5383, %5276
  br i1 %5277, label %5278, label %5282
5278:
  %5279 = load i64, ptr %62, align 8
  %5280 = inttoptr i64 %5279 to ptr
  store i32 %5311, ptr %5280, align 4
  %5281 = add nsw i64 %5279, 4
  store i64 %5281, ptr %62, align 8
  br label %5282
5282:
  %5283 = icmp eq i64 %5305, %4940
  br i1 %5283, label %5284, label %5302
5284:
  %5285 = load i64, ptr %62, align 8
  %5286 = load i64, ptr %56, align 8
  %5287 = add nsw i64 %5286, %4933
  %5288 = inttoptr i64 %5287 to ptr
  br label %5289
5289:
  %5290 = phi ptr [ %5288, %5284 ], [ %4932, %4931 ]
  %5291 = phi i64 [ %5285, %5284 ], [ %4935, %4931 ]
  %5292 = phi i64 [ %5276, %5284 ], [ 0, %4931 ]
  %5293 = sub nsw i64 %5291, %4935
  %5294 = load i32, ptr %5290, align 4
  %5295 = lshr i32 %5294, 1
  %5296 = zext nneg i32 %5295 to i64
  %5297 = shl nuw nsw i64 %5296, 2
  %5298 = icmp eq i64 %5293, %5297
  br i1 %5298, label %5299, label %5300
5299:
  store i64 %4935, ptr %62, align 8
  br label %5463
5300:
  store i64 0, ptr %34, align 8
  call fastcc void @7(ptr %34, i64 %1, i64 %4935, i64 0)
  %5301 = load i64, ptr %34, align 8
  br label %5463
5302:
  %5303 = phi i64 [ 0, %4939 ], [ %5276, %5282 ]
  %5304 = phi i64 [ 0, %4939 ], [ %5305, %5282 ]
  %5305 = add nuw nsw i64 %5304, 1
  %5306 = load i64, ptr %56, align 8
  %5307 = shl i64 %5304, 2
  %5308 = add i64 %4941, %5307
  %5309 = add i64 %5308, %5306
  %5310 = inttoptr i64 %5309 to ptr
  %5311 = load i32, ptr %5310, align 4
  %5312 = zext i32 %5311 to i64
  store i64 0, ptr %33, align 8
  %5313 = add i64 %5306, 376
  %5314 = inttoptr i64 %5313 to ptr
  %5315 = load i64, ptr %5314, align 8
  %5316 = icmp eq i64 %5315, %5312
  br i1 %5316, label %5382, label %5357
5317:
  br i1 %4946, label %5382, label %5318
5318:
  %5319 = shl nuw nsw i64 %5312, 1
  %5320 = add nsw i64 %5319, %5306
  %5321 = add i64 %5320, 4
  %5322 = inttoptr i64 %5321 to ptr
  %5323 = load i32, ptr %5322, align 4
  %5324 = zext i32 %5323 to i64
  %5325 = shl nuw nsw i64 %5324, 1
  %5326 = add nsw i64 %5325, %5306
  %5327 = add nsw i64 %5326, 8
  %5328 = inttoptr i64 %5326 to ptr
  %5329 = load i32, ptr %5328, align 4
  %5330 = lshr i32 %5329, 1
  %5331 = zext nneg i32 %5330 to i64
  br label %5358
5332:
  %5333 = add nsw i64 %5320, 8
  %5334 = shl i64 %5375, 2
  %5335 = add i64 %5333, %5334
  %5336 = inttoptr i64 %5335 to ptr
  %5337 = load i32, ptr %5336, align 4
  %5338 = zext i32 %5337 to i64
  br label %5377
5339:
  %5340 = xor i64 %5312, -2960836687051489901
  %5341 = zext i64 %5340 to i128
  %5342 = mul nuw i128 %5341, %148
  %5343 = lshr i128 %5342, 64
  %5344 = xor i128 %5343, %5342
  %5345 = trunc i128 %5344 to i64
  %5346 = and i64 %5345, 262128
  %5347 = add nsw i64 %99, %5346
  %5348 = inttoptr i64 %5347 to ptr
  %5349 = load i64, ptr %5348, align 8
  %5350 = shl nuw i64 %5312, 32
  %5351 = or disjoint i64 %5350, %144
  %5352 = icmp eq i64 %5349, %5351
  br i1 %5352, label %5353, label %5380
5353:
  %5354 = add i64 %5347, 8
  %5355 = inttoptr i64 %5354 to ptr
  %5356 = load i64, ptr %5355, align 8
  br label %5377
5357:
  br i1 %4040, label %5339, label %5317
5358:
  %5359 = phi i64 [ 0, %5318 ], [ %5372, %5371 ]
  %5360 = shl nsw i64 %5359, 2
  %5361 = add nsw i64 %5327, %5360
  %5362 = inttoptr i64 %5361 to ptr
  %5363 = load <8 x i32>, ptr %5362, align 4
  %5364 = icmp eq <8 x i32> %5363, %4948
  %5365 = bitcast <8 x i1> %5364 to i8
  %5366 = icmp eq i8 %5365, 0
  br i1 %5366, label %5371, label %5367
5367:
  %5368 = tail call i8 @llvm.cttz.i8(i8 %5365, i1 true)
  %5369 = zext nneg i8 %5368 to i64
  %5370 = or disjoint i64 %5359, %5369
  br label %5374
5371:
  %5372 = add nuw nsw i64 %5359, 8
  %5373 = icmp samesign ult i64 %5372, %5331
  br i1 %5373, label %5358, label %5374
5374:
  %5375 = phi i64 [ %5370, %5367 ], [ %5372, %5371 ]
  %5376 = icmp slt i64 %5375, %5331
  br i1 %5376, label %5332, label %5377
5377:
  %5378 = phi i64 [ %144, %5374 ], [ %5356, %5353 ], [ %5338, %5332 ]
  %5379 = icmp eq i64 %5378, 0
  br i1 %5379, label %5380, label %5382
5380:
  call fastcc void @6(ptr %33, i64 %1, i64 %144, i64 %5312)
  %5381 = load i64, ptr %33, align 8
  br label %5382
5382:
  %5383 = phi i64 [ %144, %5302 ], [ %5378, %5377 ], [ %5381, %5380 ], [ %144, %5317 ]
  %5384 = icmp eq i64 %5304, 0
  br i1 %5384, label %5274, label %4949
5385:
  %5386 = and i64 %144, 3
  %5387 = icmp eq i64 %5386, 0
  br i1 %5387, label %5417, label %5388
5388:
  %5389 = and i32 %143, 1
  %5390 = icmp ne i32 %5389, 0
  %5391 = and i64 %144, 254
  %5392 = icmp samesign ult i64 %5391, 14
  %5393 = select i1 %5390, i1 true, i1 %5392
  br i1 %5393, label %5459, label %5394
5394:
  %5395 = shl nuw nsw i64 %2897, 1
  %5396 = add nsw i64 %5395, %138
  %5397 = add i64 %5396, 4
  %5398 = inttoptr i64 %5397 to ptr
  %5399 = load i32, ptr %5398, align 4
  %5400 = zext i32 %5399 to i64
  %5401 = shl nuw nsw i64 %5400, 1
  %5402 = add nsw i64 %5401, %138
  %5403 = add nsw i64 %5402, 8
  %5404 = inttoptr i64 %5402 to ptr
  %5405 = load i32, ptr %5404, align 4
  %5406 = lshr i32 %5405, 1
  %5407 = zext nneg i32 %5406 to i64
  %5408 = insertelement <8 x i32> poison, i32 %143, i64 0
  %5409 = shufflevector <8 x i32> %5408, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %5435
5410:
  %5411 = add nsw i64 %5396, 8
  %5412 = shl i64 %5452, 2
  %5413 = add i64 %5411, %5412
  %5414 = inttoptr i64 %5413 to ptr
  %5415 = load i32, ptr %5414, align 4
  %5416 = zext i32 %5415 to i64
  br label %5454
5417:
  %5418 = xor i64 %2897, -2960836687051489901
  %5419 = zext i64 %5418 to i128
  %5420 = mul nuw i128 %5419, %148
  %5421 = lshr i128 %5420, 64
  %5422 = xor i128 %5421, %5420
  %5423 = trunc i128 %5422 to i64
  %5424 = and i64 %5423, 262128
  %5425 = add nsw i64 %99, %5424
  %5426 = inttoptr i64 %5425 to ptr
  %5427 = load i64, ptr %5426, align 8
  %5428 = shl nuw i64 %2897, 32
  %5429 = or disjoint i64 %5428, %144
  %5430 = icmp eq i64 %5427, %5429
  br i1 %5430, label %5431, label %5457
5431:
  %5432 = add i64 %5425, 8
  %5433 = inttoptr i64 %5432 to ptr
  %5434 = load i64, ptr %5433, align 8
  br label %5454
5435:
  %5436 = phi i64 [ 0, %5394 ], [ %5449, %5448 ]
  %5437 = shl nsw i64 %5436, 2
  %5438 = add nsw i64 %5403, %5437
  %5439 = inttoptr i64 %5438 to ptr
  %5440 = load <8 x i32>, ptr %5439, align 4
  %5441 = icmp eq <8 x i32> %5440, %5409
  %5442 = bitcast <8 x i1> %5441 to i8
  %5443 = icmp eq i8 %5442, 0
  br i1 %5443, label %5448, label %5444
5444:
  %5445 = tail call i8 @llvm.cttz.i8(i8 %5442, i1 true)
  %5446 = zext nneg i8 %5445 to i64
  %5447 = or disjoint i64 %5436, %5446
  br label %5451
5448:
  %5449 = add nuw nsw i64 %5436, 8
  %5450 = icmp samesign ult i64 %5449, %5407
  br i1 %5450, label %5435, label %5451
5451:
  %5452 = phi i64 [ %5447, %5444 ], [ %5449, %5448 ]
  %5453 = icmp slt i64 %5452, %5407
  br i1 %5453, label %5410, label %5454
5454:
  %5455 = phi i64 [ %144, %5451 ], [ %5434, %5431 ], [ %5416, %5410 ]
  %5456 = icmp eq i64 %5455, 0
  br i1 %5456, label %5457, label %5459
5457:
  call fastcc void @6(ptr %43, i64 %1, i64 %144, i64 %2897)
  %5458 = load i64, ptr %43, align 8
  br label %5459
5459:
  %5460 = phi i64 [ %144, %2893 ], [ %5455, %5454 ], [ %5458, %5457 ], [ %144, %5388 ]
  %5461 = shl nuw i64 %2881, 32
  %5462 = or i64 %5460, %5461
  br label %5467
5463:
  %5464 = phi i64 [ %5301, %5300 ], [ %4934, %5299 ]
  %5465 = shl i64 %5464, 32
  %5466 = or i64 %5465, %5292
  br label %5467
5467:
  %5468 = phi i64 [ %4037, %4031 ], [ %5462, %5459 ], [ %5466, %5463 ]
  %5469 = load i64, ptr %101, align 8
  %5470 = icmp eq i64 %5469, 0
  br i1 %5470, label %5471, label %2858
5471:
  store i64 %159, ptr %156, align 8
  %5472 = add i64 %155, 8
  %5473 = inttoptr i64 %5472 to ptr
  store i64 %5468, ptr %5473, align 8
  br label %2858
5474:
  %5475 = phi i64 [ %192, %189 ], [ %2852, %2855 ], [ %2852, %2851 ], [ 0, %1349 ], [ 0, %1341 ]
  %5476 = trunc i64 %5475 to i32
  %5477 = add i64 %123, %2877
  %5478 = inttoptr i64 %5477 to ptr
  store i32 %5476, ptr %5478, align 4
  br label %2858
5479:
  %5480 = load i64, ptr %62, align 8
  %5481 = trunc i64 %104 to i32
  %5482 = inttoptr i64 %5480 to ptr
  store i32 %5481, ptr %5482, align 4
  %5483 = add nsw i64 %5480, 4
  store i64 %5483, ptr %62, align 8
  br label %5484
5484:
  %5485 = icmp eq i64 %105, %94
  br i1 %5485, label %5486, label %103
5486:
  %5487 = load i64, ptr %62, align 8
  br label %5488
5488:
  %5489 = phi i64 [ %5487, %5486 ], [ %88, %85 ]
  %5490 = sub i64 %5489, %88
  %5491 = add nuw i64 %5490, 3
  %5492 = lshr i64 %5491, 2
  %5493 = icmp slt i64 %5490, 1
  %5494 = icmp eq i64 %5492, 0
  %5495 = select i1 %5493, i1 true, i1 %5494
  br i1 %5495, label %10812, label %5496
5496:
  %5497 = icmp ne i64 %5, 0
  %5498 = add nsw i64 %1, 36209152
  %5499 = add nsw i64 %1, 35947008
  %5500 = add i64 %1, 40
  %5501 = inttoptr i64 %5500 to ptr
  %5502 = icmp eq i64 %5, 0
  br label %10825
5503:
  %5504 = icmp sgt i64 %10826, 1
  br i1 %5504, label %10825, label %10812
5505:
  %5506 = load i64, ptr %56, align 8
  %5507 = shl nuw nsw i64 %8210, 1
  %5508 = add nsw i64 %5506, %5507
  %5509 = inttoptr i64 %5508 to ptr
  %5510 = load i32, ptr %5509, align 4
  %5511 = and i32 %5510, -2
  %5512 = icmp eq i32 %5511, 2
  br i1 %5512, label %8196, label %5513
5513:
  br i1 %10849, label %5542, label %5514
5514:
  %5515 = and i64 %8205, 7
  %5516 = icmp eq i64 %5515, 4
  %5517 = select i1 %5497, i1 %5516, i1 false
  br i1 %5517, label %5518, label %8196
5518:
  %5519 = load i64, ptr %56, align 8
  %5520 = shl nuw nsw i64 %8205, 1
  %5521 = add i64 %5519, 4
  %5522 = add i64 %5521, %5520
  %5523 = inttoptr i64 %5522 to ptr
  %5524 = load i32, ptr %5523, align 4
  %5525 = zext i32 %5524 to i64
  %5526 = or i64 %8210, 1
  %5527 = xor i64 %5525, -7046029254386353131
  %5528 = xor i64 %5526, -2960836687051489901
  %5529 = zext i64 %5527 to i128
  %5530 = zext i64 %5528 to i128
  %5531 = mul nuw i128 %5529, %5530
  %5532 = lshr i128 %5531, 64
  %5533 = xor i128 %5532, %5531
  %5534 = trunc i128 %5533 to i64
  %5535 = and i64 %5534, 524272
  %5536 = add nsw i64 %5535, %5498
  %5537 = inttoptr i64 %5536 to ptr
  %5538 = load i64, ptr %5537, align 8
  %5539 = shl nuw i64 %5526, 32
  %5540 = or disjoint i64 %5539, %5525
  %5541 = icmp eq i64 %5538, %5540
  br i1 %5541, label %8211, label %8215
5542:
  br i1 %5502, label %5543, label %5553
5543:
  %5544 = and i64 %8205, 3
  %5545 = icmp eq i64 %5544, 0
  br i1 %5545, label %5546, label %8196
5546:
  %5547 = load i64, ptr %56, align 8
  %5548 = shl nuw nsw i64 %8205, 1
  %5549 = add nsw i64 %5547, %5548
  %5550 = inttoptr i64 %5549 to ptr
  %5551 = load i32, ptr %5550, align 4
  %5552 = icmp ult i32 %5551, 10
  br i1 %5552, label %8196, label %5553
5553:
  %5554 = or i64 %8210, 1
  %5555 = xor i64 %8205, -7046029254386353131
  %5556 = xor i64 %5554, -2960836687051489901
  %5557 = zext i64 %5555 to i128
  %5558 = zext i64 %5556 to i128
  %5559 = mul nuw i128 %5558, %5557
  %5560 = lshr i128 %5559, 64
  %5561 = xor i128 %5560, %5559
  %5562 = trunc i128 %5561 to i64
  %5563 = and i64 %5562, 524272
  %5564 = add nsw i64 %5563, %5498
  %5565 = inttoptr i64 %5564 to ptr
  %5566 = load i64, ptr %5565, align 8
  %5567 = shl nuw i64 %5554, 32
  %5568 = or disjoint i64 %5567, %8205
  %5569 = icmp eq i64 %5566, %5568
  br i1 %5569, label %5570, label %5574
5570:
  %5571 = add i64 %5564, 8
  %5572 = inttoptr i64 %5571 to ptr
  %5573 = load i64, ptr %5572, align 8
  br label %10807
5574:
  %5575 = load i64, ptr %56, align 8
  %5576 = shl nuw nsw i64 %8210, 1
  %5577 = add nsw i64 %5575, %5576
  %5578 = inttoptr i64 %5577 to ptr
  %5579 = load i32, ptr %5578, align 4
  %5580 = and i32 %5579, -2
  %5581 = icmp eq i32 %5580, 2
  br i1 %5581, label %5582, label %5591
5582:
  %5583 = add nsw i64 %5577, 8
  %5584 = inttoptr i64 %5583 to ptr
  %5585 = load i32, ptr %5584, align 4
  %5586 = zext i32 %5585 to i64
  store i64 0, ptr %32, align 8
  %5587 = add i64 %5575, 376
  %5588 = inttoptr i64 %5587 to ptr
  %5589 = load i64, ptr %5588, align 8
  %5590 = icmp eq i64 %5589, %5586
  br i1 %5590, label %8177, label %8103
5591:
  br i1 %5502, label %5592, label %5597
5592:
  %5593 = add i64 %5575, 456
  %5594 = inttoptr i64 %5593 to ptr
  %5595 = load i64, ptr %5594, align 8
  %5596 = icmp ne i64 %5595, 0
  br label %5597
5597:
  %5598 = phi i1 [ %5596, %5592 ], [ false, %5591 ]
  %5599 = and i64 %8205, 7
  %5600 = icmp eq i64 %5599, 4
  br i1 %5600, label %5601, label %6746
5601:
  %5602 = shl nuw nsw i64 %8205, 1
  %5603 = add nsw i64 %5575, %5602
  %5604 = inttoptr i64 %5603 to ptr
  %5605 = load i32, ptr %5604, align 4
  %5606 = lshr i32 %5605, 1
  %5607 = icmp eq i32 %5606, 0
  br i1 %5607, label %6746, label %5608
5608:
  %5609 = zext nneg i32 %5606 to i64
  %5610 = add i64 %5603, 4
  %5611 = inttoptr i64 %5610 to ptr
  %5612 = load i32, ptr %5611, align 4
  %5613 = zext i32 %5612 to i64
  %5614 = shl nuw nsw i64 %5613, 1
  %5615 = shl nuw nsw i64 %5609, 2
  %5616 = add i64 %5575, 4
  %5617 = add i64 %5616, %5615
  %5618 = add i64 %5617, %5614
  %5619 = inttoptr i64 %5618 to ptr
  %5620 = load i32, ptr %5619, align 4
  %5621 = and i32 %5620, 3
  %5622 = icmp eq i32 %5621, 0
  %5623 = select i1 %5622, i1 true, i1 %5598
  br i1 %5623, label %6746, label %5624
5624:
  store i64 0, ptr %31, align 8
  %5625 = or disjoint i64 %5602, 4
  %5626 = add i64 %5625, %5575
  %5627 = inttoptr i64 %5626 to ptr
  %5628 = load i32, ptr %5627, align 4
  %5629 = zext i32 %5628 to i64
  %5630 = xor i64 %5629, -7046029254386353131
  %5631 = xor i64 %8210, -2960836687051489901
  %5632 = zext i64 %5630 to i128
  %5633 = zext i64 %5631 to i128
  %5634 = mul nuw i128 %5632, %5633
  %5635 = lshr i128 %5634, 64
  %5636 = xor i128 %5635, %5634
  %5637 = trunc i128 %5636 to i64
  %5638 = and i64 %5637, 524272
  %5639 = add nsw i64 %5638, %5498
  %5640 = inttoptr i64 %5639 to ptr
  %5641 = load i64, ptr %5640, align 8
  %5642 = shl nuw i64 %8210, 32
  %5643 = or disjoint i64 %5642, %5629
  %5644 = icmp eq i64 %5641, %5643
  br i1 %5644, label %6211, label %6215
5645:
  %5646 = load i64, ptr %56, align 8
  %5647 = shl i64 %6680, 1
  %5648 = and i64 %5647, 8589934590
  %5649 = load i64, ptr %62, align 8
  %5650 = lshr i64 %6680, 31
  %5651 = and i64 %5650, 8589934590
  %5652 = add nsw i64 %5646, %5651
  %5653 = inttoptr i64 %5652 to ptr
  %5654 = load i32, ptr %5653, align 4
  %5655 = lshr i32 %5654, 1
  %5656 = zext nneg i32 %5655 to i64
  %5657 = add nsw i64 %5652, 8
  %5658 = add nuw nsw i64 %5656, 7
  %5659 = lshr i64 %5658, 3
  %5660 = icmp eq i64 %5659, 0
  br i1 %5660, label %6683, label %6697
5661:
  %5662 = phi i64 [ 0, %5664 ], [ %6175, %6167 ]
  %5663 = icmp eq i64 %6712, %6693
  br i1 %5663, label %6177, label %6709
5664:
  %5665 = icmp slt i64 %6710, 1
  br i1 %5665, label %5661, label %5666
5666:
  %5667 = add i64 %6713, %6695
  %5668 = inttoptr i64 %5667 to ptr
  br label %6715
5669:
  %5670 = add i64 %6728, 4
  %5671 = inttoptr i64 %5670 to ptr
  %5672 = load i32, ptr %5671, align 4
  %5673 = zext i32 %5672 to i64
  %5674 = shl nuw nsw i64 %5673, 1
  %5675 = shl i64 %5761, 2
  %5676 = add i64 %6726, 8
  %5677 = add i64 %5676, %5675
  %5678 = add i64 %5677, %5674
  %5679 = inttoptr i64 %5678 to ptr
  %5680 = load i32, ptr %5679, align 4
  br label %5681
5681:
  %5682 = phi i32 [ %5680, %5669 ], [ %6725, %5760 ]
  %5683 = add i64 %5625, %6726
  %5684 = inttoptr i64 %5683 to ptr
  %5685 = load i32, ptr %5684, align 4
  %5686 = zext i32 %5685 to i64
  %5687 = shl nuw nsw i64 %5686, 1
  %5688 = add nsw i64 %5687, %6726
  %5689 = add nsw i64 %5688, 8
  %5690 = inttoptr i64 %5688 to ptr
  %5691 = load i32, ptr %5690, align 4
  %5692 = lshr i32 %5691, 1
  %5693 = zext nneg i32 %5692 to i64
  %5694 = icmp ult i32 %5691, 258
  br i1 %5694, label %5695, label %5714
5695:
  %5696 = insertelement <8 x i32> poison, i32 %5682, i64 0
  %5697 = shufflevector <8 x i32> %5696, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %5698
5698:
  %5699 = phi i64 [ %5712, %5711 ], [ 0, %5695 ]
  %5700 = shl nsw i64 %5699, 2
  %5701 = add nsw i64 %5700, %5689
  %5702 = inttoptr i64 %5701 to ptr
  %5703 = load <8 x i32>, ptr %5702, align 4
  %5704 = icmp eq <8 x i32> %5703, %5697
  %5705 = bitcast <8 x i1> %5704 to i8
  %5706 = icmp eq i8 %5705, 0
  br i1 %5706, label %5711, label %5707
5707:
  %5708 = tail call i8 @llvm.cttz.i8(i8 %5705, i1 true)
  %5709 = zext nneg i8 %5708 to i64
  %5710 = or disjoint i64 %5699, %5709
  br label %5726
5711:
  %5712 = add nuw nsw i64 %5699, 8
  %5713 = icmp samesign ult i64 %5712, %5693
  br i1 %5713, label %5698, label %5726
5714:
  %5715 = zext i32 %5682 to i64
  %5716 = load i64, ptr %5501, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @4(ptr %8, i64 %1, i64 %5689, i64 %5693, i64 %5715)
  %5717 = load i64, ptr %8, align 8
  store i64 %5716, ptr %5501, align 8
  %5718 = icmp slt i64 %5717, %5693
  br i1 %5718, label %5719, label %5725
5719:
  %5720 = shl i64 %5717, 2
  %5721 = add i64 %5720, %5689
  %5722 = inttoptr i64 %5721 to ptr
  %5723 = load i32, ptr %5722, align 4
  %5724 = icmp eq i32 %5682, %5723
  br i1 %5724, label %5730, label %5725
5725:
  br label %5730
5726:
  %5727 = phi i64 [ %5710, %5707 ], [ %5712, %5711 ]
  %5728 = icmp slt i64 %5727, %5693
  %5729 = select i1 %5728, i64 %5727, i64 -1
  br label %5730
5730:
  %5731 = phi i64 [ %5729, %5726 ], [ -1, %5725 ], [ %5717, %5719 ]
  %5732 = tail call i64 @llvm.smax.i64(i64 %5731, i64 0)
  %5733 = load i64, ptr %56, align 8
  %5734 = shl i64 %5732, 2
  %5735 = add i64 %6696, %5734
  %5736 = add i64 %5735, %5733
  %5737 = inttoptr i64 %5736 to ptr
  %5738 = load i32, ptr %5737, align 4
  %5739 = zext i32 %5738 to i64
  store i64 0, ptr %28, align 8
  %5740 = add i64 %5733, 376
  %5741 = inttoptr i64 %5740 to ptr
  %5742 = load i64, ptr %5741, align 8
  %5743 = icmp eq i64 %5742, %6724
  br i1 %5743, label %6736, label %5763
5744:
  %5745 = phi i64 [ 0, %6715 ], [ %5758, %5757 ]
  %5746 = shl nsw i64 %5745, 2
  %5747 = add nsw i64 %6729, %5746
  %5748 = inttoptr i64 %5747 to ptr
  %5749 = load <8 x i32>, ptr %5748, align 4
  %5750 = icmp eq <8 x i32> %5749, %6735
  %5751 = bitcast <8 x i1> %5750 to i8
  %5752 = icmp eq i8 %5751, 0
  br i1 %5752, label %5757, label %5753
5753:
  %5754 = tail call i8 @llvm.cttz.i8(i8 %5751, i1 true)
  %5755 = zext nneg i8 %5754 to i64
  %5756 = or disjoint i64 %5745, %5755
  br label %5760
5757:
  %5758 = add nuw nsw i64 %5745, 8
  %5759 = icmp samesign ult i64 %5758, %6733
  br i1 %5759, label %5744, label %5760
5760:
  %5761 = phi i64 [ %5756, %5753 ], [ %5758, %5757 ]
  %5762 = icmp slt i64 %5761, %6733
  br i1 %5762, label %5669, label %5681
5763:
  %5764 = and i64 %5739, 3
  %5765 = icmp eq i64 %5764, 0
  br i1 %5765, label %5794, label %5766
5766:
  %5767 = and i32 %5738, 1
  %5768 = icmp ne i32 %5767, 0
  %5769 = and i64 %5739, 254
  %5770 = icmp samesign ult i64 %5769, 14
  %5771 = select i1 %5768, i1 true, i1 %5770
  br i1 %5771, label %6736, label %5772
5772:
  %5773 = add nsw i64 %5733, %6727
  %5774 = add i64 %5773, 4
  %5775 = inttoptr i64 %5774 to ptr
  %5776 = load i32, ptr %5775, align 4
  %5777 = zext i32 %5776 to i64
  %5778 = shl nuw nsw i64 %5777, 1
  %5779 = add nsw i64 %5778, %5733
  %5780 = add nsw i64 %5779, 8
  %5781 = inttoptr i64 %5779 to ptr
  %5782 = load i32, ptr %5781, align 4
  %5783 = lshr i32 %5782, 1
  %5784 = zext nneg i32 %5783 to i64
  %5785 = insertelement <8 x i32> poison, i32 %5738, i64 0
  %5786 = shufflevector <8 x i32> %5785, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %5814
5787:
  %5788 = add nsw i64 %5773, 8
  %5789 = shl i64 %5831, 2
  %5790 = add i64 %5788, %5789
  %5791 = inttoptr i64 %5790 to ptr
  %5792 = load i32, ptr %5791, align 4
  %5793 = zext i32 %5792 to i64
  br label %5833
5794:
  %5795 = xor i64 %5739, -7046029254386353131
  %5796 = xor i64 %6724, -2960836687051489901
  %5797 = zext i64 %5795 to i128
  %5798 = zext i64 %5796 to i128
  %5799 = mul nuw i128 %5797, %5798
  %5800 = lshr i128 %5799, 64
  %5801 = xor i128 %5800, %5799
  %5802 = trunc i128 %5801 to i64
  %5803 = and i64 %5802, 262128
  %5804 = add nsw i64 %5499, %5803
  %5805 = inttoptr i64 %5804 to ptr
  %5806 = load i64, ptr %5805, align 8
  %5807 = shl nuw i64 %6724, 32
  %5808 = or disjoint i64 %5807, %5739
  %5809 = icmp eq i64 %5806, %5808
  br i1 %5809, label %5810, label %5836
5810:
  %5811 = add i64 %5804, 8
  %5812 = inttoptr i64 %5811 to ptr
  %5813 = load i64, ptr %5812, align 8
  br label %5833
5814:
  %5815 = phi i64 [ 0, %5772 ], [ %5828, %5827 ]
  %5816 = shl nsw i64 %5815, 2
  %5817 = add nsw i64 %5780, %5816
  %5818 = inttoptr i64 %5817 to ptr
  %5819 = load <8 x i32>, ptr %5818, align 4
  %5820 = icmp eq <8 x i32> %5819, %5786
  %5821 = bitcast <8 x i1> %5820 to i8
  %5822 = icmp eq i8 %5821, 0
  br i1 %5822, label %5827, label %5823
5823:
  %5824 = tail call i8 @llvm.cttz.i8(i8 %5821, i1 true)
  %5825 = zext nneg i8 %5824 to i64
  %5826 = or disjoint i64 %5815, %5825
  br label %5830
5827:
  %5828 = add nuw nsw i64 %5815, 8
  %5829 = icmp samesign ult i64 %5828, %5784
  br i1 %5829, label %5814, label %5830
5830:
  %5831 = phi i64 [ %5826, %5823 ], [ %5828, %5827 ]
  %5832 = icmp slt i64 %5831, %5784
  br i1 %5832, label %5787, label %5833
5833:
  %5834 = phi i64 [ %5739, %5830 ], [ %5813, %5810 ], [ %5793, %5787 ]
  %5835 = icmp eq i64 %5834, 0
  br i1 %5835, label %5836, label %6736
5836:
  call fastcc void @6(ptr %28, i64 %1, i64 %5739, i64 %6724)
  %5837 = load i64, ptr %28, align 8
  br label %6736
5838:
  br i1 %5502, label %6164, label %5839
5839:
  %5840 = load i64, ptr %5501, align 8
  %5841 = icmp eq i64 %6737, %6716
  br i1 %5841, label %6160, label %5842
5842:
  %5843 = phi i64 [ %6055, %6093 ], [ %5840, %5839 ]
  %5844 = phi i64 [ %6097, %6093 ], [ %6716, %5839 ]
  %5845 = phi i64 [ %6096, %6093 ], [ %6737, %5839 ]
  %5846 = and i64 %5844, 1
  %5847 = and i64 %5846, %5845
  %5848 = icmp eq i64 %5847, 0
  br i1 %5848, label %5855, label %5849
5849:
  %5850 = shl i64 %5845, 32
  %5851 = ashr i64 %5850, 33
  %5852 = shl i64 %5844, 32
  %5853 = ashr i64 %5852, 33
  %5854 = sub nsw i64 %5851, %5853
  br label %6161
5855:
  %5856 = and i64 %5845, 1
  %5857 = icmp ne i64 %5856, 0
  %5858 = and i64 %5845, 255
  %5859 = icmp eq i64 %5858, 10
  %5860 = or i1 %5857, %5859
  %5861 = and i64 %5845, 2
  %5862 = icmp eq i64 %5861, 0
  %5863 = select i1 %5862, i64 4, i64 255
  %5864 = and i64 %5863, %5845
  %5865 = select i1 %5860, i64 1, i64 %5864
  %5866 = icmp ne i64 %5846, 0
  %5867 = and i64 %5844, 255
  %5868 = icmp eq i64 %5867, 10
  %5869 = or i1 %5866, %5868
  %5870 = and i64 %5844, 2
  %5871 = icmp eq i64 %5870, 0
  %5872 = select i1 %5871, i64 4, i64 255
  %5873 = and i64 %5872, %5844
  %5874 = select i1 %5869, i64 1, i64 %5873
  %5875 = icmp ne i64 %5865, %5874
  %5876 = icmp eq i64 %5865, 1
  %5877 = or i1 %5875, %5876
  br i1 %5877, label %5878, label %5929
5878:
  %5879 = icmp eq i64 %5865, %5874
  %5880 = icmp eq i64 %5865, 14
  %5881 = or i1 %5879, %5880
  %5882 = icmp eq i64 %5874, 14
  %5883 = or i1 %5882, %5881
  br i1 %5883, label %5886, label %5884
5884:
  %5885 = or i64 %5843, 1
  store i64 %5885, ptr %5501, align 8
  br label %5886
5886:
  %5887 = phi i64 [ %5843, %5878 ], [ %5885, %5884 ]
  br i1 %5876, label %5893, label %5888
5888:
  %5889 = icmp samesign ult i64 %5865, 7
  br i1 %5889, label %5890, label %5893
5890:
  %5891 = getelementptr inbounds nuw i64, ptr @1, i64 %5865
  %5892 = load i64, ptr %5891, align 8
  br label %5893
5893:
  %5894 = phi i64 [ %5892, %5890 ], [ 2, %5886 ], [ 0, %5888 ]
  %5895 = icmp eq i64 %5874, 1
  br i1 %5895, label %6103, label %6098
5896:
  br i1 %5876, label %5902, label %5897
5897:
  %5898 = icmp samesign ult i64 %5865, 7
  br i1 %5898, label %5899, label %5902
5899:
  %5900 = getelementptr inbounds nuw i64, ptr @1, i64 %5865
  %5901 = load i64, ptr %5900, align 8
  br label %5902
5902:
  %5903 = phi i64 [ %5901, %5899 ], [ 2, %5896 ], [ 0, %5897 ]
  br i1 %5895, label %6111, label %6106
5904:
  br i1 %5876, label %5926, label %5929
5905:
  %5906 = shl i64 %5845, 32
  %5907 = ashr i64 %5906, 33
  br label %5927
5908:
  %5909 = ashr i64 %5845, 32
  %5910 = icmp eq i64 %5909, 0
  br i1 %5910, label %5911, label %5927
5911:
  %5912 = load i64, ptr %56, align 8
  %5913 = add i64 %5912, 200
  %5914 = inttoptr i64 %5913 to ptr
  %5915 = load i64, ptr %5914, align 8
  %5916 = lshr i64 %5845, 8
  %5917 = xor i64 %5916, -1
  %5918 = shl nsw i64 %5917, 3
  %5919 = add i64 %5915, %5918
  %5920 = inttoptr i64 %5919 to ptr
  %5921 = load i64, ptr %5920, align 8
  %5922 = add nsw i64 %5921, 40
  %5923 = inttoptr i64 %5922 to ptr
  %5924 = load i32, ptr %5923, align 4
  %5925 = sext i32 %5924 to i64
  br label %5927
5926:
  br i1 %5857, label %5905, label %5908
5927:
  %5928 = phi i64 [ %5907, %5905 ], [ %5925, %5911 ], [ %5909, %5908 ]
  br i1 %5866, label %6114, label %6117
5929:
  %5930 = phi i64 [ %5887, %5904 ], [ %5843, %5855 ]
  br i1 %5862, label %5933, label %5931
5931:
  %5932 = sub nsw i64 %5845, %5844
  br label %6161
5933:
  %5934 = icmp eq i64 %5865, 4
  %5935 = load i64, ptr %56, align 8
  %5936 = shl nsw i64 %5845, 1
  br i1 %5934, label %5939, label %5937
5937:
  %5938 = shl nsw i64 %5844, 1
  br label %6052
5939:
  %5940 = add i64 %5935, 4
  %5941 = add i64 %5940, %5936
  %5942 = inttoptr i64 %5941 to ptr
  %5943 = load i32, ptr %5942, align 4
  %5944 = shl nsw i64 %5844, 1
  %5945 = add i64 %5940, %5944
  %5946 = inttoptr i64 %5945 to ptr
  %5947 = load i32, ptr %5946, align 4
  %5948 = icmp eq i32 %5943, %5947
  br i1 %5948, label %6052, label %5949
5949:
  %5950 = add nsw i64 %5935, %5936
  %5951 = add i64 %5950, 4
  %5952 = inttoptr i64 %5951 to ptr
  %5953 = load i32, ptr %5952, align 4
  %5954 = zext i32 %5953 to i64
  %5955 = shl nuw nsw i64 %5954, 1
  %5956 = add nsw i64 %5955, %5935
  %5957 = add i64 %5956, 4
  %5958 = inttoptr i64 %5957 to ptr
  %5959 = load i32, ptr %5958, align 4
  %5960 = add nsw i64 %5935, %5944
  %5961 = add i64 %5960, 4
  %5962 = inttoptr i64 %5961 to ptr
  %5963 = load i32, ptr %5962, align 4
  %5964 = zext i32 %5963 to i64
  %5965 = shl nuw nsw i64 %5964, 1
  %5966 = add nsw i64 %5965, %5935
  %5967 = add i64 %5966, 4
  %5968 = inttoptr i64 %5967 to ptr
  %5969 = load i32, ptr %5968, align 4
  %5970 = icmp eq i32 %5969, 6
  %5971 = icmp eq i32 %5959, 6
  %5972 = and i1 %5971, %5970
  br i1 %5972, label %6052, label %5973
5973:
  %5974 = inttoptr i64 %5966 to ptr
  %5975 = load i32, ptr %5974, align 4
  %5976 = icmp ult i32 %5975, 2
  br i1 %5976, label %6011, label %5977
5977:
  %5978 = and i64 %5845, 5
  %5979 = icmp eq i64 %5978, 4
  br i1 %5979, label %5980, label %5994
5980:
  %5981 = inttoptr i64 %5950 to ptr
  %5982 = load i32, ptr %5981, align 4
  %5983 = and i32 %5982, 1
  %5984 = icmp eq i32 %5983, 0
  br i1 %5984, label %5994, label %5985
5985:
  %5986 = xor i32 %5982, %5975
  %5987 = icmp ult i32 %5986, 2
  br i1 %5987, label %5988, label %6011
5988:
  %5989 = add nsw i64 %5966, 8
  %5990 = inttoptr i64 %5989 to ptr
  %5991 = load i32, ptr %5990, align 4
  %5992 = and i32 %5991, 1
  %5993 = icmp eq i32 %5992, 0
  br i1 %5993, label %6049, label %6011
5994:
  %5995 = add nsw i64 %5956, 8
  %5996 = inttoptr i64 %5995 to ptr
  %5997 = load i32, ptr %5996, align 4
  %5998 = zext i32 %5997 to i64
  %5999 = and i32 %5997, 1
  %6000 = icmp ne i32 %5999, 0
  %6001 = and i64 %5998, 255
  %6002 = icmp eq i64 %6001, 10
  %6003 = or i1 %6000, %6002
  br i1 %6003, label %6011, label %6004
6004:
  %6005 = and i32 %5997, 2
  %6006 = icmp eq i32 %6005, 0
  %6007 = select i1 %6006, i64 4, i64 254
  %6008 = and i64 %6007, %5998
  %6009 = icmp ne i64 %6008, 6
  %6010 = or i1 %6009, %5970
  br i1 %6010, label %6011, label %6049
6011:
  %6012 = inttoptr i64 %5956 to ptr
  %6013 = load i32, ptr %6012, align 4
  %6014 = icmp ult i32 %6013, 2
  br i1 %6014, label %6052, label %6015
6015:
  %6016 = and i64 %5844, 7
  %6017 = icmp eq i64 %6016, 4
  br i1 %6017, label %6018, label %6032
6018:
  %6019 = inttoptr i64 %5960 to ptr
  %6020 = load i32, ptr %6019, align 4
  %6021 = and i32 %6020, 1
  %6022 = icmp eq i32 %6021, 0
  br i1 %6022, label %6032, label %6023
6023:
  %6024 = xor i32 %6020, %6013
  %6025 = icmp ult i32 %6024, 2
  br i1 %6025, label %6026, label %6052
6026:
  %6027 = add nsw i64 %5956, 8
  %6028 = inttoptr i64 %6027 to ptr
  %6029 = load i32, ptr %6028, align 4
  %6030 = and i32 %6029, 1
  %6031 = icmp eq i32 %6030, 0
  br i1 %6031, label %6049, label %6052
6032:
  %6033 = add nsw i64 %5966, 8
  %6034 = inttoptr i64 %6033 to ptr
  %6035 = load i32, ptr %6034, align 4
  %6036 = zext i32 %6035 to i64
  %6037 = and i32 %6035, 1
  %6038 = icmp ne i32 %6037, 0
  %6039 = and i64 %6036, 255
  %6040 = icmp eq i64 %6039, 10
  %6041 = or i1 %6038, %6040
  br i1 %6041, label %6052, label %6042
6042:
  %6043 = and i32 %6035, 2
  %6044 = icmp eq i32 %6043, 0
  %6045 = select i1 %6044, i64 4, i64 254
  %6046 = and i64 %6045, %6036
  %6047 = icmp eq i64 %6046, 6
  br i1 %6047, label %6048, label %6052
6048:
  br i1 %5971, label %6052, label %6049
6049:
  %6050 = or i64 %5930, 1
  store i64 %6050, ptr %5501, align 8
  %6051 = load i64, ptr %56, align 8
  br label %6052
6052:
  %6053 = phi i64 [ %5938, %5937 ], [ %5944, %6032 ], [ %5944, %6042 ], [ %5944, %6011 ], [ %5944, %6023 ], [ %5944, %5949 ], [ %5944, %6048 ], [ %5944, %6049 ], [ %5944, %5939 ], [ %5944, %6026 ]
  %6054 = phi i64 [ %5935, %5937 ], [ %5935, %6032 ], [ %5935, %6042 ], [ %5935, %6011 ], [ %5935, %6023 ], [ %5935, %5949 ], [ %5935, %6048 ], [ %6051, %6049 ], [ %5935, %5939 ], [ %5935, %6026 ]
  %6055 = phi i64 [ %5930, %5937 ], [ %5930, %6032 ], [ %5930, %6042 ], [ %5930, %6011 ], [ %5930, %6023 ], [ %5930, %5949 ], [ %5930, %6048 ], [ %6050, %6049 ], [ %5930, %5939 ], [ %5930, %6026 ]
  %6056 = phi i1 [ false, %5937 ], [ true, %6032 ], [ true, %6042 ], [ true, %6011 ], [ true, %6023 ], [ true, %5949 ], [ true, %6048 ], [ true, %6049 ], [ false, %5939 ], [ true, %6026 ]
  %6057 = add nsw i64 %6054, %5936
  %6058 = inttoptr i64 %6057 to ptr
  %6059 = load i32, ptr %6058, align 4
  %6060 = lshr i32 %6059, 1
  %6061 = zext nneg i32 %6060 to i64
  %6062 = add nsw i64 %6054, %6053
  %6063 = inttoptr i64 %6062 to ptr
  %6064 = load i32, ptr %6063, align 4
  %6065 = lshr i32 %6064, 1
  %6066 = icmp eq i32 %6060, %6065
  br i1 %6066, label %6070, label %6067
6067:
  %6068 = zext nneg i32 %6065 to i64
  %6069 = sub nsw i64 %6061, %6068
  br label %6161
6070:
  br i1 %6056, label %6071, label %6079
6071:
  %6072 = add i64 %6057, 4
  %6073 = inttoptr i64 %6072 to ptr
  %6074 = load i32, ptr %6073, align 4
  %6075 = add i64 %6062, 4
  %6076 = inttoptr i64 %6075 to ptr
  %6077 = load i32, ptr %6076, align 4
  %6078 = icmp eq i32 %6074, %6077
  br i1 %6078, label %6160, label %6093
6079:
  %6080 = add nsw i64 %6057, 8
  %6081 = add nsw i64 %6062, 8
  br label %6138
6082:
  %6083 = sub nsw i64 %5845, %5844
  br label %6161
6084:
  %6085 = shl i64 %6158, 2
  %6086 = add i64 %6085, %6080
  %6087 = inttoptr i64 %6086 to ptr
  %6088 = load i32, ptr %6087, align 4
  %6089 = add i64 %6085, %6081
  %6090 = inttoptr i64 %6089 to ptr
  %6091 = load i32, ptr %6090, align 4
  %6092 = icmp eq i32 %6088, %6091
  br i1 %6092, label %6160, label %6093
6093:
  %6094 = phi i32 [ %6091, %6084 ], [ %6077, %6071 ]
  %6095 = phi i32 [ %6088, %6084 ], [ %6074, %6071 ]
  %6096 = zext i32 %6095 to i64
  %6097 = zext i32 %6094 to i64
  br label %5842
6098:
  %6099 = icmp samesign ult i64 %5874, 7
  br i1 %6099, label %6100, label %6103
6100:
  %6101 = getelementptr inbounds nuw i64, ptr @1, i64 %5874
  %6102 = load i64, ptr %6101, align 8
  br label %6103
6103:
  %6104 = phi i64 [ %6102, %6100 ], [ 2, %5893 ], [ 0, %6098 ]
  %6105 = icmp eq i64 %5894, %6104
  br i1 %6105, label %5904, label %5896
6106:
  %6107 = icmp samesign ult i64 %5874, 7
  br i1 %6107, label %6108, label %6111
6108:
  %6109 = getelementptr inbounds nuw i64, ptr @0, i64 %5874
  %6110 = load i64, ptr %6109, align 8
  br label %6111
6111:
  %6112 = phi i64 [ %6110, %6108 ], [ -2, %5902 ], [ 0, %6106 ]
  %6113 = add nsw i64 %6112, %5903
  br label %6161
6114:
  %6115 = shl i64 %5844, 32
  %6116 = ashr i64 %6115, 33
  br label %6135
6117:
  %6118 = ashr i64 %5844, 32
  %6119 = icmp eq i64 %6118, 0
  br i1 %6119, label %6120, label %6135
6120:
  %6121 = load i64, ptr %56, align 8
  %6122 = add i64 %6121, 200
  %6123 = inttoptr i64 %6122 to ptr
  %6124 = load i64, ptr %6123, align 8
  %6125 = lshr i64 %5844, 8
  %6126 = xor i64 %6125, -1
  %6127 = shl nsw i64 %6126, 3
  %6128 = add i64 %6124, %6127
  %6129 = inttoptr i64 %6128 to ptr
  %6130 = load i64, ptr %6129, align 8
  %6131 = add nsw i64 %6130, 40
  %6132 = inttoptr i64 %6131 to ptr
  %6133 = load i32, ptr %6132, align 4
  %6134 = sext i32 %6133 to i64
  br label %6135
6135:
  %6136 = phi i64 [ %6116, %6114 ], [ %6134, %6120 ], [ %6118, %6117 ]
  %6137 = sub nsw i64 %5928, %6136
  br label %6161
6138:
  %6139 = phi i64 [ 0, %6079 ], [ %6155, %6154 ]
  %6140 = shl nsw i64 %6139, 2
  %6141 = add nsw i64 %6140, %6080
  %6142 = add nsw i64 %6140, %6081
  %6143 = inttoptr i64 %6141 to ptr
  %6144 = load <8 x i32>, ptr %6143, align 4
  %6145 = inttoptr i64 %6142 to ptr
  %6146 = load <8 x i32>, ptr %6145, align 4
  %6147 = icmp ne <8 x i32> %6144, %6146
  %6148 = bitcast <8 x i1> %6147 to i8
  %6149 = icmp eq i8 %6148, 0
  br i1 %6149, label %6154, label %6150
6150:
  %6151 = tail call i8 @llvm.cttz.i8(i8 %6148, i1 true)
  %6152 = zext nneg i8 %6151 to i64
  %6153 = or disjoint i64 %6139, %6152
  br label %6157
6154:
  %6155 = add nuw nsw i64 %6139, 8
  %6156 = icmp samesign ult i64 %6155, %6061
  br i1 %6156, label %6138, label %6157
6157:
  %6158 = phi i64 [ %6153, %6150 ], [ %6155, %6154 ]
  %6159 = icmp slt i64 %6158, %6061
  br i1 %6159, label %6084, label %6082
6160:
  store i64 %5840, ptr %5501, align 8
  br label %6167
6161:
  %6162 = phi i64 [ %5854, %5849 ], [ %6113, %6111 ], [ %6137, %6135 ], [ %5932, %5931 ], [ %6069, %6067 ], [ %6083, %6082 ]
  store i64 %5840, ptr %5501, align 8
  %6163 = icmp sgt i64 %6162, -1
  br i1 %6163, label %6167, label %6166
6164:
  %6165 = icmp slt i64 %6737, %6716
  br i1 %6165, label %6166, label %6167
6166:
  br label %6167
6167:
  %6168 = phi i64 [ 0, %6166 ], [ %6717, %6164 ], [ %6717, %6161 ], [ %6717, %6160 ]
  %6169 = phi i64 [ %6737, %6166 ], [ %6716, %6164 ], [ %6716, %6161 ], [ %6716, %6160 ]
  %6170 = shl i64 %6168, 2
  %6171 = add i64 %6170, %5649
  %6172 = inttoptr i64 %6171 to ptr
  store i32 %6723, ptr %6172, align 4
  %6173 = icmp eq i64 %6737, %6169
  %6174 = zext i1 %6173 to i64
  %6175 = add nsw i64 %6168, %6174
  %6176 = icmp eq i64 %6719, %6710
  br i1 %6176, label %5661, label %6715
6177:
  %6178 = phi i64 [ 1, %6709 ], [ %5662, %5661 ]
  %6179 = load i64, ptr %56, align 8
  br label %6180
6180:
  %6181 = phi i64 [ %6686, %6683 ], [ %6179, %6177 ]
  %6182 = phi i64 [ %5656, %6683 ], [ %6178, %6177 ]
  %6183 = inttoptr i64 %5649 to ptr
  %6184 = load i32, ptr %6183, align 4
  %6185 = zext i32 %6184 to i64
  store i64 0, ptr %27, align 8
  %6186 = add i64 %6181, 376
  %6187 = inttoptr i64 %6186 to ptr
  %6188 = load i64, ptr %6187, align 8
  %6189 = icmp eq i64 %6188, %6185
  br i1 %6189, label %6739, label %6190
6190:
  %6191 = xor i64 %6185, -2960836687051489901
  %6192 = zext i64 %6191 to i128
  %6193 = mul nuw i128 %6192, %5557
  %6194 = lshr i128 %6193, 64
  %6195 = xor i128 %6194, %6193
  %6196 = trunc i128 %6195 to i64
  %6197 = and i64 %6196, 262128
  %6198 = add nsw i64 %5499, %6197
  %6199 = inttoptr i64 %6198 to ptr
  %6200 = load i64, ptr %6199, align 8
  %6201 = shl nuw i64 %6185, 32
  %6202 = or disjoint i64 %6201, %8205
  %6203 = icmp eq i64 %6200, %6202
  br i1 %6203, label %6204, label %6209
6204:
  %6205 = add i64 %6198, 8
  %6206 = inttoptr i64 %6205 to ptr
  %6207 = load i64, ptr %6206, align 8
  %6208 = icmp eq i64 %6207, 0
  br i1 %6208, label %6209, label %6739
6209:
  call fastcc void @6(ptr %27, i64 %1, i64 %8205, i64 %6185)
  %6210 = load i64, ptr %27, align 8
  br label %6739
6211:
  %6212 = add i64 %5639, 8
  %6213 = inttoptr i64 %6212 to ptr
  %6214 = load i64, ptr %6213, align 8
  br label %6679
6215:
  store i64 0, ptr %30, align 8
  %6216 = load i64, ptr %62, align 8
  %6217 = lshr i32 %5579, 1
  %6218 = icmp eq i32 %6217, 0
  br i1 %6218, label %6574, label %6219
6219:
  %6220 = zext nneg i32 %6217 to i64
  %6221 = add nuw nsw i64 %5576, 8
  %6222 = and i64 %5629, 3
  %6223 = icmp eq i64 %6222, 0
  %6224 = and i32 %5628, 1
  %6225 = icmp ne i32 %6224, 0
  %6226 = and i64 %5629, 254
  %6227 = icmp samesign ult i64 %6226, 14
  %6228 = select i1 %6225, i1 true, i1 %6227
  %6229 = insertelement <8 x i32> poison, i32 %5628, i64 0
  %6230 = shufflevector <8 x i32> %6229, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %6588
6231:
  br i1 %5502, label %6557, label %6232
6232:
  %6233 = load i64, ptr %5501, align 8
  %6234 = icmp eq i64 %6669, %6589
  br i1 %6234, label %6553, label %6235
6235:
  %6236 = phi i64 [ %6448, %6486 ], [ %6233, %6232 ]
  %6237 = phi i64 [ %6490, %6486 ], [ %6589, %6232 ]
  %6238 = phi i64 [ %6489, %6486 ], [ %6669, %6232 ]
  %6239 = and i64 %6237, 1
  %6240 = and i64 %6239, %6238
  %6241 = icmp eq i64 %6240, 0
  br i1 %6241, label %6248, label %6242
6242:
  %6243 = shl i64 %6238, 32
  %6244 = ashr i64 %6243, 33
  %6245 = shl i64 %6237, 32
  %6246 = ashr i64 %6245, 33
  %6247 = sub nsw i64 %6244, %6246
  br label %6554
6248:
  %6249 = and i64 %6238, 1
  %6250 = icmp ne i64 %6249, 0
  %6251 = and i64 %6238, 255
  %6252 = icmp eq i64 %6251, 10
  %6253 = or i1 %6250, %6252
  %6254 = and i64 %6238, 2
  %6255 = icmp eq i64 %6254, 0
  %6256 = select i1 %6255, i64 4, i64 255
  %6257 = and i64 %6256, %6238
  %6258 = select i1 %6253, i64 1, i64 %6257
  %6259 = icmp ne i64 %6239, 0
  %6260 = and i64 %6237, 255
  %6261 = icmp eq i64 %6260, 10
  %6262 = or i1 %6259, %6261
  %6263 = and i64 %6237, 2
  %6264 = icmp eq i64 %6263, 0
  %6265 = select i1 %6264, i64 4, i64 255
  %6266 = and i64 %6265, %6237
  %6267 = select i1 %6262, i64 1, i64 %6266
  %6268 = icmp ne i64 %6258, %6267
  %6269 = icmp eq i64 %6258, 1
  %6270 = or i1 %6268, %6269
  br i1 %6270, label %6271, label %6322
6271:
  %6272 = icmp eq i64 %6258, %6267
  %6273 = icmp eq i64 %6258, 14
  %6274 = or i1 %6272, %6273
  %6275 = icmp eq i64 %6267, 14
  %6276 = or i1 %6275, %6274
  br i1 %6276, label %6279, label %6277
6277:
  %6278 = or i64 %6236, 1
  store i64 %6278, ptr %5501, align 8
  br label %6279
6279:
  %6280 = phi i64 [ %6236, %6271 ], [ %6278, %6277 ]
  br i1 %6269, label %6286, label %6281
6281:
  %6282 = icmp samesign ult i64 %6258, 7
  br i1 %6282, label %6283, label %6286
6283:
  %6284 = getelementptr inbounds nuw i64, ptr @1, i64 %6258
  %6285 = load i64, ptr %6284, align 8
  br label %6286
6286:
  %6287 = phi i64 [ %6285, %6283 ], [ 2, %6279 ], [ 0, %6281 ]
  %6288 = icmp eq i64 %6267, 1
  br i1 %6288, label %6496, label %6491
6289:
  br i1 %6269, label %6295, label %6290
6290:
  %6291 = icmp samesign ult i64 %6258, 7
  br i1 %6291, label %6292, label %6295
6292:
  %6293 = getelementptr inbounds nuw i64, ptr @1, i64 %6258
  %6294 = load i64, ptr %6293, align 8
  br label %6295
6295:
  %6296 = phi i64 [ %6294, %6292 ], [ 2, %6289 ], [ 0, %6290 ]
  br i1 %6288, label %6504, label %6499
6297:
  br i1 %6269, label %6319, label %6322
6298:
  %6299 = shl i64 %6238, 32
  %6300 = ashr i64 %6299, 33
  br label %6320
6301:
  %6302 = ashr i64 %6238, 32
  %6303 = icmp eq i64 %6302, 0
  br i1 %6303, label %6304, label %6320
6304:
  %6305 = load i64, ptr %56, align 8
  %6306 = add i64 %6305, 200
  %6307 = inttoptr i64 %6306 to ptr
  %6308 = load i64, ptr %6307, align 8
  %6309 = lshr i64 %6238, 8
  %6310 = xor i64 %6309, -1
  %6311 = shl nsw i64 %6310, 3
  %6312 = add i64 %6308, %6311
  %6313 = inttoptr i64 %6312 to ptr
  %6314 = load i64, ptr %6313, align 8
  %6315 = add nsw i64 %6314, 40
  %6316 = inttoptr i64 %6315 to ptr
  %6317 = load i32, ptr %6316, align 4
  %6318 = sext i32 %6317 to i64
  br label %6320
6319:
  br i1 %6250, label %6298, label %6301
6320:
  %6321 = phi i64 [ %6300, %6298 ], [ %6318, %6304 ], [ %6302, %6301 ]
  br i1 %6259, label %6507, label %6510
6322:
  %6323 = phi i64 [ %6280, %6297 ], [ %6236, %6248 ]
  br i1 %6255, label %6326, label %6324
6324:
  %6325 = sub nsw i64 %6238, %6237
  br label %6554
6326:
  %6327 = icmp eq i64 %6258, 4
  %6328 = load i64, ptr %56, align 8
  %6329 = shl nsw i64 %6238, 1
  br i1 %6327, label %6332, label %6330
6330:
  %6331 = shl nsw i64 %6237, 1
  br label %6445
6332:
  %6333 = add i64 %6328, 4
  %6334 = add i64 %6333, %6329
  %6335 = inttoptr i64 %6334 to ptr
  %6336 = load i32, ptr %6335, align 4
  %6337 = shl nsw i64 %6237, 1
  %6338 = add i64 %6333, %6337
  %6339 = inttoptr i64 %6338 to ptr
  %6340 = load i32, ptr %6339, align 4
  %6341 = icmp eq i32 %6336, %6340
  br i1 %6341, label %6445, label %6342
6342:
  %6343 = add nsw i64 %6328, %6329
  %6344 = add i64 %6343, 4
  %6345 = inttoptr i64 %6344 to ptr
  %6346 = load i32, ptr %6345, align 4
  %6347 = zext i32 %6346 to i64
  %6348 = shl nuw nsw i64 %6347, 1
  %6349 = add nsw i64 %6348, %6328
  %6350 = add i64 %6349, 4
  %6351 = inttoptr i64 %6350 to ptr
  %6352 = load i32, ptr %6351, align 4
  %6353 = add nsw i64 %6328, %6337
  %6354 = add i64 %6353, 4
  %6355 = inttoptr i64 %6354 to ptr
  %6356 = load i32, ptr %6355, align 4
  %6357 = zext i32 %6356 to i64
  %6358 = shl nuw nsw i64 %6357, 1
  %6359 = add nsw i64 %6358, %6328
  %6360 = add i64 %6359, 4
  %6361 = inttoptr i64 %6360 to ptr
  %6362 = load i32, ptr %6361, align 4
  %6363 = icmp eq i32 %6362, 6
  %6364 = icmp eq i32 %6352, 6
  %6365 = and i1 %6364, %6363
  br i1 %6365, label %6445, label %6366
6366:
  %6367 = inttoptr i64 %6359 to ptr
  %6368 = load i32, ptr %6367, align 4
  %6369 = icmp ult i32 %6368, 2
  br i1 %6369, label %6404, label %6370
6370:
  %6371 = and i64 %6238, 5
  %6372 = icmp eq i64 %6371, 4
  br i1 %6372, label %6373, label %6387
6373:
  %6374 = inttoptr i64 %6343 to ptr
  %6375 = load i32, ptr %6374, align 4
  %6376 = and i32 %6375, 1
  %6377 = icmp eq i32 %6376, 0
  br i1 %6377, label %6387, label %6378
6378:
  %6379 = xor i32 %6375, %6368
  %6380 = icmp ult i32 %6379, 2
  br i1 %6380, label %6381, label %6404
6381:
  %6382 = add nsw i64 %6359, 8
  %6383 = inttoptr i64 %6382 to ptr
  %6384 = load i32, ptr %6383, align 4
  %6385 = and i32 %6384, 1
  %6386 = icmp eq i32 %6385, 0
  br i1 %6386, label %6442, label %6404
6387:
  %6388 = add nsw i64 %6349, 8
  %6389 = inttoptr i64 %6388 to ptr
  %6390 = load i32, ptr %6389, align 4
  %6391 = zext i32 %6390 to i64
  %6392 = and i32 %6390, 1
  %6393 = icmp ne i32 %6392, 0
  %6394 = and i64 %6391, 255
  %6395 = icmp eq i64 %6394, 10
  %6396 = or i1 %6393, %6395
  br i1 %6396, label %6404, label %6397
6397:
  %6398 = and i32 %6390, 2
  %6399 = icmp eq i32 %6398, 0
  %6400 = select i1 %6399, i64 4, i64 254
  %6401 = and i64 %6400, %6391
  %6402 = icmp ne i64 %6401, 6
  %6403 = or i1 %6402, %6363
  br i1 %6403, label %6404, label %6442
6404:
  %6405 = inttoptr i64 %6349 to ptr
  %6406 = load i32, ptr %6405, align 4
  %6407 = icmp ult i32 %6406, 2
  br i1 %6407, label %6445, label %6408
6408:
  %6409 = and i64 %6237, 7
  %6410 = icmp eq i64 %6409, 4
  br i1 %6410, label %6411, label %6425
6411:
  %6412 = inttoptr i64 %6353 to ptr
  %6413 = load i32, ptr %6412, align 4
  %6414 = and i32 %6413, 1
  %6415 = icmp eq i32 %6414, 0
  br i1 %6415, label %6425, label %6416
6416:
  %6417 = xor i32 %6413, %6406
  %6418 = icmp ult i32 %6417, 2
  br i1 %6418, label %6419, label %6445
6419:
  %6420 = add nsw i64 %6349, 8
  %6421 = inttoptr i64 %6420 to ptr
  %6422 = load i32, ptr %6421, align 4
  %6423 = and i32 %6422, 1
  %6424 = icmp eq i32 %6423, 0
  br i1 %6424, label %6442, label %6445
6425:
  %6426 = add nsw i64 %6359, 8
  %6427 = inttoptr i64 %6426 to ptr
  %6428 = load i32, ptr %6427, align 4
  %6429 = zext i32 %6428 to i64
  %6430 = and i32 %6428, 1
  %6431 = icmp ne i32 %6430, 0
  %6432 = and i64 %6429, 255
  %6433 = icmp eq i64 %6432, 10
  %6434 = or i1 %6431, %6433
  br i1 %6434, label %6445, label %6435
6435:
  %6436 = and i32 %6428, 2
  %6437 = icmp eq i32 %6436, 0
  %6438 = select i1 %6437, i64 4, i64 254
  %6439 = and i64 %6438, %6429
  %6440 = icmp eq i64 %6439, 6
  br i1 %6440, label %6441, label %6445
6441:
  br i1 %6364, label %6445, label %6442
6442:
  %6443 = or i64 %6323, 1
  store i64 %6443, ptr %5501, align 8
  %6444 = load i64, ptr %56, align 8
  br label %6445
6445:
  %6446 = phi i64 [ %6331, %6330 ], [ %6337, %6425 ], [ %6337, %6435 ], [ %6337, %6404 ], [ %6337, %6416 ], [ %6337, %6342 ], [ %6337, %6441 ], [ %6337, %6442 ], [ %6337, %6332 ], [ %6337, %6419 ]
  %6447 = phi i64 [ %6328, %6330 ], [ %6328, %6425 ], [ %6328, %6435 ], [ %6328, %6404 ], [ %6328, %6416 ], [ %6328, %6342 ], [ %6328, %6441 ], [ %6444, %6442 ], [ %6328, %6332 ], [ %6328, %6419 ]
  %6448 = phi i64 [ %6323, %6330 ], [ %6323, %6425 ], [ %6323, %6435 ], [ %6323, %6404 ], [ %6323, %6416 ], [ %6323, %6342 ], [ %6323, %6441 ], [ %6443, %6442 ], [ %6323, %6332 ], [ %6323, %6419 ]
  %6449 = phi i1 [ false, %6330 ], [ true, %6425 ], [ true, %6435 ], [ true, %6404 ], [ true, %6416 ], [ true, %6342 ], [ true, %6441 ], [ true, %6442 ], [ false, %6332 ], [ true, %6419 ]
  %6450 = add nsw i64 %6447, %6329
  %6451 = inttoptr i64 %6450 to ptr
  %6452 = load i32, ptr %6451, align 4
  %6453 = lshr i32 %6452, 1
  %6454 = zext nneg i32 %6453 to i64
  %6455 = add nsw i64 %6447, %6446
  %6456 = inttoptr i64 %6455 to ptr
  %6457 = load i32, ptr %6456, align 4
  %6458 = lshr i32 %6457, 1
  %6459 = icmp eq i32 %6453, %6458
  br i1 %6459, label %6463, label %6460
6460:
  %6461 = zext nneg i32 %6458 to i64
  %6462 = sub nsw i64 %6454, %6461
  br label %6554
6463:
  br i1 %6449, label %6464, label %6472
6464:
  %6465 = add i64 %6450, 4
  %6466 = inttoptr i64 %6465 to ptr
  %6467 = load i32, ptr %6466, align 4
  %6468 = add i64 %6455, 4
  %6469 = inttoptr i64 %6468 to ptr
  %6470 = load i32, ptr %6469, align 4
  %6471 = icmp eq i32 %6467, %6470
  br i1 %6471, label %6553, label %6486
6472:
  %6473 = add nsw i64 %6450, 8
  %6474 = add nsw i64 %6455, 8
  br label %6531
6475:
  %6476 = sub nsw i64 %6238, %6237
  br label %6554
6477:
  %6478 = shl i64 %6551, 2
  %6479 = add i64 %6478, %6473
  %6480 = inttoptr i64 %6479 to ptr
  %6481 = load i32, ptr %6480, align 4
  %6482 = add i64 %6478, %6474
  %6483 = inttoptr i64 %6482 to ptr
  %6484 = load i32, ptr %6483, align 4
  %6485 = icmp eq i32 %6481, %6484
  br i1 %6485, label %6553, label %6486
6486:
  %6487 = phi i32 [ %6484, %6477 ], [ %6470, %6464 ]
  %6488 = phi i32 [ %6481, %6477 ], [ %6467, %6464 ]
  %6489 = zext i32 %6488 to i64
  %6490 = zext i32 %6487 to i64
  br label %6235
6491:
  %6492 = icmp samesign ult i64 %6267, 7
  br i1 %6492, label %6493, label %6496
6493:
  %6494 = getelementptr inbounds nuw i64, ptr @1, i64 %6267
  %6495 = load i64, ptr %6494, align 8
  br label %6496
6496:
  %6497 = phi i64 [ %6495, %6493 ], [ 2, %6286 ], [ 0, %6491 ]
  %6498 = icmp eq i64 %6287, %6497
  br i1 %6498, label %6297, label %6289
6499:
  %6500 = icmp samesign ult i64 %6267, 7
  br i1 %6500, label %6501, label %6504
6501:
  %6502 = getelementptr inbounds nuw i64, ptr @0, i64 %6267
  %6503 = load i64, ptr %6502, align 8
  br label %6504
6504:
  %6505 = phi i64 [ %6503, %6501 ], [ -2, %6295 ], [ 0, %6499 ]
  %6506 = add nsw i64 %6505, %6296
  br label %6554
6507:
  %6508 = shl i64 %6237, 32
  %6509 = ashr i64 %6508, 33
  br label %6528
6510:
  %6511 = ashr i64 %6237, 32
  %6512 = icmp eq i64 %6511, 0
  br i1 %6512, label %6513, label %6528
6513:
  %6514 = load i64, ptr %56, align 8
  %6515 = add i64 %6514, 200
  %6516 = inttoptr i64 %6515 to ptr
  %6517 = load i64, ptr %6516, align 8
  %6518 = lshr i64 %6237, 8
  %6519 = xor i64 %6518, -1
  %6520 = shl nsw i64 %6519, 3
  %6521 = add i64 %6517, %6520
  %6522 = inttoptr i64 %6521 to ptr
  %6523 = load i64, ptr %6522, align 8
  %6524 = add nsw i64 %6523, 40
  %6525 = inttoptr i64 %6524 to ptr
  %6526 = load i32, ptr %6525, align 4
  %6527 = sext i32 %6526 to i64
  br label %6528
6528:
  %6529 = phi i64 [ %6509, %6507 ], [ %6527, %6513 ], [ %6511, %6510 ]
  %6530 = sub nsw i64 %6321, %6529
  br label %6554
6531:
  %6532 = phi i64 [ 0, %6472 ], [ %6548, %6547 ]
  %6533 = shl nsw i64 %6532, 2
  %6534 = add nsw i64 %6533, %6473
  %6535 = add nsw i64 %6533, %6474
  %6536 = inttoptr i64 %6534 to ptr
  %6537 = load <8 x i32>, ptr %6536, align 4
  %6538 = inttoptr i64 %6535 to ptr
  %6539 = load <8 x i32>, ptr %6538, align 4
  %6540 = icmp ne <8 x i32> %6537, %6539
  %6541 = bitcast <8 x i1> %6540 to i8
  %6542 = icmp eq i8 %6541, 0
  br i1 %6542, label %6547, label %6543
6543:
  %6544 = tail call i8 @llvm.cttz.i8(i8 %6541, i1 true)
  %6545 = zext nneg i8 %6544 to i64
  %6546 = or disjoint i64 %6532, %6545
  br label %6550
6547:
  %6548 = add nuw nsw i64 %6532, 8
  %6549 = icmp samesign ult i64 %6548, %6454
  br i1 %6549, label %6531, label %6550
6550:
  %6551 = phi i64 [ %6546, %6543 ], [ %6548, %6547 ]
  %6552 = icmp slt i64 %6551, %6454
  br i1 %6552, label %6477, label %6475
6553:
  store i64 %6233, ptr %5501, align 8
  br label %6560
6554:
  %6555 = phi i64 [ %6247, %6242 ], [ %6506, %6504 ], [ %6530, %6528 ], [ %6325, %6324 ], [ %6462, %6460 ], [ %6476, %6475 ]
  store i64 %6233, ptr %5501, align 8
  %6556 = icmp sgt i64 %6555, -1
  br i1 %6556, label %6560, label %6559
6557:
  %6558 = icmp slt i64 %6669, %6589
  br i1 %6558, label %6559, label %6560
6559:
  store i64 %6216, ptr %62, align 8
  br label %6560
6560:
  %6561 = phi i64 [ %6669, %6559 ], [ %6589, %6557 ], [ %6589, %6554 ], [ %6589, %6553 ]
  %6562 = icmp eq i64 %6669, %6561
  br i1 %6562, label %6563, label %6567
6563:
  %6564 = load i64, ptr %62, align 8
  %6565 = inttoptr i64 %6564 to ptr
  store i32 %6597, ptr %6565, align 4
  %6566 = add nsw i64 %6564, 4
  store i64 %6566, ptr %62, align 8
  br label %6567
6567:
  %6568 = icmp eq i64 %6591, %6220
  br i1 %6568, label %6569, label %6588
6569:
  %6570 = load i64, ptr %62, align 8
  %6571 = load i64, ptr %56, align 8
  %6572 = add nsw i64 %6571, %5576
  %6573 = inttoptr i64 %6572 to ptr
  br label %6574
6574:
  %6575 = phi ptr [ %6573, %6569 ], [ %5578, %6215 ]
  %6576 = phi i64 [ %6570, %6569 ], [ %6216, %6215 ]
  %6577 = phi i64 [ %6561, %6569 ], [ 0, %6215 ]
  %6578 = sub nsw i64 %6576, %6216
  %6579 = load i32, ptr %6575, align 4
  %6580 = lshr i32 %6579, 1
  %6581 = zext nneg i32 %6580 to i64
  %6582 = shl nuw nsw i64 %6581, 2
  %6583 = icmp eq i64 %6578, %6582
  br i1 %6583, label %6584, label %6585
6584:
  store i64 %6216, ptr %62, align 8
  br label %6671
6585:
  store i64 0, ptr %30, align 8
  call fastcc void @7(ptr %30, i64 %1, i64 %6216, i64 0)
  %6586 = load i64, ptr %30, align 8
  %6587 = shl i64 %6586, 32
  br label %6671
6588:
  %6589 = phi i64 [ 0, %6219 ], [ %6561, %6567 ]
  %6590 = phi i64 [ 0, %6219 ], [ %6591, %6567 ]
  %6591 = add nuw nsw i64 %6590, 1
  %6592 = load i64, ptr %56, align 8
  %6593 = shl i64 %6590, 2
  %6594 = add nuw nsw i64 %6221, %6593
  %6595 = add i64 %6594, %6592
  %6596 = inttoptr i64 %6595 to ptr
  %6597 = load i32, ptr %6596, align 4
  %6598 = zext i32 %6597 to i64
  store i64 0, ptr %29, align 8
  %6599 = add i64 %6592, 376
  %6600 = inttoptr i64 %6599 to ptr
  %6601 = load i64, ptr %6600, align 8
  %6602 = icmp eq i64 %6601, %6598
  br i1 %6602, label %6668, label %6603
6603:
  br i1 %6223, label %6626, label %6604
6604:
  br i1 %6228, label %6668, label %6605
6605:
  %6606 = shl nuw nsw i64 %6598, 1
  %6607 = add nsw i64 %6592, %6606
  %6608 = add i64 %6607, 4
  %6609 = inttoptr i64 %6608 to ptr
  %6610 = load i32, ptr %6609, align 4
  %6611 = zext i32 %6610 to i64
  %6612 = shl nuw nsw i64 %6611, 1
  %6613 = add nsw i64 %6612, %6592
  %6614 = add nsw i64 %6613, 8
  %6615 = inttoptr i64 %6613 to ptr
  %6616 = load i32, ptr %6615, align 4
  %6617 = lshr i32 %6616, 1
  %6618 = zext nneg i32 %6617 to i64
  br label %6644
6619:
  %6620 = add nsw i64 %6607, 8
  %6621 = shl i64 %6661, 2
  %6622 = add i64 %6620, %6621
  %6623 = inttoptr i64 %6622 to ptr
  %6624 = load i32, ptr %6623, align 4
  %6625 = zext i32 %6624 to i64
  br label %6663
6626:
  %6627 = xor i64 %6598, -2960836687051489901
  %6628 = zext i64 %6627 to i128
  %6629 = mul nuw i128 %6628, %5632
  %6630 = lshr i128 %6629, 64
  %6631 = xor i128 %6630, %6629
  %6632 = trunc i128 %6631 to i64
  %6633 = and i64 %6632, 262128
  %6634 = add nsw i64 %5499, %6633
  %6635 = inttoptr i64 %6634 to ptr
  %6636 = load i64, ptr %6635, align 8
  %6637 = shl nuw i64 %6598, 32
  %6638 = or disjoint i64 %6637, %5629
  %6639 = icmp eq i64 %6636, %6638
  br i1 %6639, label %6640, label %6666
6640:
  %6641 = add i64 %6634, 8
  %6642 = inttoptr i64 %6641 to ptr
  %6643 = load i64, ptr %6642, align 8
  br label %6663
6644:
  %6645 = phi i64 [ 0, %6605 ], [ %6658, %6657 ]
  %6646 = shl nsw i64 %6645, 2
  %6647 = add nsw i64 %6614, %6646
  %6648 = inttoptr i64 %6647 to ptr
  %6649 = load <8 x i32>, ptr %6648, align 4
  %6650 = icmp eq <8 x i32> %6649, %6230
  %6651 = bitcast <8 x i1> %6650 to i8
  %6652 = icmp eq i8 %6651, 0
  br i1 %6652, label %6657, label %6653
6653:
  %6654 = tail call i8 @llvm.cttz.i8(i8 %6651, i1 true)
  %6655 = zext nneg i8 %6654 to i64
  %6656 = or disjoint i64 %6645, %6655
  br label %6660
6657:
  %6658 = add nuw nsw i64 %6645, 8
  %6659 = icmp samesign ult i64 %6658, %6618
  br i1 %6659, label %6644, label %6660
6660:
  %6661 = phi i64 [ %6656, %6653 ], [ %6658, %6657 ]
  %6662 = icmp slt i64 %6661, %6618
  br i1 %6662, label %6619, label %6663
6663:
  %6664 = phi i64 [ %5629, %6660 ], [ %6643, %6640 ], [ %6625, %6619 ]
  %6665 = icmp eq i64 %6664, 0
  br i1 %6665, label %6666, label %6668
6666:
  call fastcc void @6(ptr %29, i64 %1, i64 %5629, i64 %6598)
  %6667 = load i64, ptr %29, align 8
  br label %6668
6668:
  %6669 = phi i64 [ %5629, %6588 ], [ %6664, %6663 ], [ %6667, %6666 ], [ %5629, %6604 ]
  %6670 = icmp eq i64 %6590, 0
  br i1 %6670, label %6559, label %6231
6671:
  %6672 = phi i64 [ %6587, %6585 ], [ %5642, %6584 ]
  %6673 = load i64, ptr %5501, align 8
  %6674 = icmp eq i64 %6673, 0
  br i1 %6674, label %6675, label %10807
6675:
  %6676 = or i64 %6672, %6577
  store i64 %5643, ptr %5640, align 8
  %6677 = add i64 %5639, 8
  %6678 = inttoptr i64 %6677 to ptr
  store i64 %6676, ptr %6678, align 8
  br label %6679
6679:
  %6680 = phi i64 [ %6676, %6675 ], [ %6214, %6211 ]
  %6681 = load i64, ptr %5501, align 8
  %6682 = icmp eq i64 %6681, 0
  br i1 %6682, label %5645, label %10807
6683:
  %6684 = shl nuw nsw i64 %5656, 2
  %6685 = add nsw i64 %6684, %5649
  store i64 %6685, ptr %62, align 8
  %6686 = load i64, ptr %56, align 8
  %6687 = add nsw i64 %6686, %5602
  %6688 = inttoptr i64 %6687 to ptr
  %6689 = load i32, ptr %6688, align 4
  %6690 = lshr i32 %6689, 1
  %6691 = icmp eq i32 %6690, 0
  br i1 %6691, label %6180, label %6692
6692:
  %6693 = zext nneg i32 %6690 to i64
  %6694 = add nuw nsw i64 %5648, 8
  %6695 = add i64 %5646, %6694
  %6696 = add nuw nsw i64 %5602, 8
  br label %6709
6697:
  %6698 = phi i64 [ %6700, %6697 ], [ %5659, %5645 ]
  %6699 = phi i64 [ %6701, %6697 ], [ 0, %5645 ]
  %6700 = add nsw i64 %6698, -1
  %6701 = add nuw nsw i64 %6699, 8
  %6702 = shl nsw i64 %6699, 2
  %6703 = add nsw i64 %5657, %6702
  %6704 = add nsw i64 %6702, %5649
  %6705 = inttoptr i64 %6703 to ptr
  %6706 = load <8 x i32>, ptr %6705, align 4
  %6707 = inttoptr i64 %6704 to ptr
  store <8 x i32> %6706, ptr %6707, align 4
  %6708 = icmp samesign ugt i64 %6698, 1
  br i1 %6708, label %6697, label %6683
6709:
  %6710 = phi i64 [ %5656, %6692 ], [ %5662, %5661 ]
  %6711 = phi i64 [ 0, %6692 ], [ %6712, %5661 ]
  %6712 = add nuw nsw i64 %6711, 1
  %6713 = shl i64 %6711, 2
  %6714 = icmp eq i64 %6710, 1
  br i1 %6714, label %6177, label %5664
6715:
  %6716 = phi i64 [ 0, %5666 ], [ %6169, %6167 ]
  %6717 = phi i64 [ 0, %5666 ], [ %6175, %6167 ]
  %6718 = phi i64 [ 0, %5666 ], [ %6719, %6167 ]
  %6719 = add nuw nsw i64 %6718, 1
  %6720 = shl i64 %6718, 2
  %6721 = add i64 %6720, %5649
  %6722 = inttoptr i64 %6721 to ptr
  %6723 = load i32, ptr %6722, align 4
  %6724 = zext i32 %6723 to i64
  %6725 = load i32, ptr %5668, align 4
  %6726 = load i64, ptr %56, align 8
  %6727 = shl nuw nsw i64 %6724, 1
  %6728 = add nsw i64 %6726, %6727
  %6729 = add nsw i64 %6728, 8
  %6730 = inttoptr i64 %6728 to ptr
  %6731 = load i32, ptr %6730, align 4
  %6732 = lshr i32 %6731, 1
  %6733 = zext nneg i32 %6732 to i64
  %6734 = insertelement <8 x i32> poison, i32 %6725, i64 0
  %6735 = shufflevector <8 x i32> %6734, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %5744
6736:
  %6737 = phi i64 [ %5739, %5730 ], [ %5834, %5833 ], [ %5837, %5836 ], [ %5739, %5766 ]
  %6738 = icmp eq i64 %6718, 0
  br i1 %6738, label %6166, label %5838
6739:
  %6740 = phi i64 [ %8205, %6180 ], [ %6207, %6204 ], [ %6210, %6209 ]
  %6741 = shl nsw i64 %6182, 2
  %6742 = add nsw i64 %6741, %5649
  store i64 %6742, ptr %62, align 8
  store i64 0, ptr %31, align 8
  call fastcc void @7(ptr %31, i64 %1, i64 %5649, i64 0)
  %6743 = load i64, ptr %31, align 8
  %6744 = shl i64 %6743, 32
  %6745 = or i64 %6744, %6740
  br label %8185
6746:
  %6747 = and i64 %8205, 3
  %6748 = icmp eq i64 %6747, 0
  br i1 %6748, label %6749, label %7646
6749:
  %6750 = shl nuw nsw i64 %8205, 1
  %6751 = add nsw i64 %5575, %6750
  %6752 = inttoptr i64 %6751 to ptr
  %6753 = load i32, ptr %6752, align 4
  %6754 = icmp ult i32 %6753, 10
  br i1 %6754, label %7646, label %6758
6755:
  %6756 = and i32 %6753, 1
  %6757 = icmp eq i32 %6756, 0
  br i1 %6757, label %6761, label %7646
6758:
  br i1 %5600, label %6755, label %6759
6759:
  %6760 = icmp eq i64 %5599, 0
  br i1 %6760, label %6769, label %6761
6761:
  %6762 = add i64 %6751, 4
  %6763 = inttoptr i64 %6762 to ptr
  %6764 = load i32, ptr %6763, align 4
  %6765 = zext i32 %6764 to i64
  %6766 = shl nuw nsw i64 %6765, 1
  %6767 = add nsw i64 %6766, %5575
  %6768 = inttoptr i64 %6767 to ptr
  br label %6769
6769:
  %6770 = phi ptr [ %6752, %6759 ], [ %6768, %6761 ]
  %6771 = phi i64 [ %6750, %6759 ], [ %6766, %6761 ]
  store i64 0, ptr %26, align 8
  %6772 = load i64, ptr %62, align 8
  %6773 = load i32, ptr %6770, align 4
  %6774 = lshr i32 %6773, 1
  %6775 = icmp eq i32 %6774, 0
  br i1 %6775, label %7151, label %6776
6776:
  %6777 = zext nneg i32 %6774 to i64
  %6778 = add nuw nsw i64 %6771, 8
  %6779 = xor i64 %8210, -2960836687051489901
  %6780 = zext i64 %6779 to i128
  %6781 = shl nuw i64 %8210, 32
  %6782 = add nuw nsw i64 %5576, 8
  br label %6783
6783:
  %6784 = phi i64 [ 0, %6776 ], [ %7149, %7148 ]
  %6785 = phi i64 [ 0, %6776 ], [ %6786, %7148 ]
  %6786 = add nuw nsw i64 %6785, 1
  %6787 = load i64, ptr %56, align 8
  %6788 = shl i64 %6785, 2
  %6789 = add nuw nsw i64 %6778, %6788
  %6790 = add i64 %6789, %6787
  %6791 = inttoptr i64 %6790 to ptr
  %6792 = load i32, ptr %6791, align 4
  %6793 = zext i32 %6792 to i64
  %6794 = xor i64 %6793, -7046029254386353131
  %6795 = zext i64 %6794 to i128
  %6796 = mul nuw i128 %6795, %6780
  %6797 = lshr i128 %6796, 64
  %6798 = xor i128 %6797, %6796
  %6799 = trunc i128 %6798 to i64
  %6800 = and i64 %6799, 524272
  %6801 = add nsw i64 %6800, %5498
  %6802 = inttoptr i64 %6801 to ptr
  %6803 = load i64, ptr %6802, align 8
  %6804 = or disjoint i64 %6781, %6793
  %6805 = icmp eq i64 %6803, %6804
  br i1 %6805, label %7157, label %7161
6806:
  br i1 %5502, label %7126, label %6807
6807:
  %6808 = load i64, ptr %5501, align 8
  %6809 = icmp eq i64 %7629, %6784
  br i1 %6809, label %7122, label %6810
6810:
  %6811 = phi i64 [ %7020, %7058 ], [ %6808, %6807 ]
  %6812 = phi i64 [ %7062, %7058 ], [ %6784, %6807 ]
  %6813 = phi i64 [ %7061, %7058 ], [ %7629, %6807 ]
  %6814 = and i64 %6812, 1
  %6815 = and i64 %6814, %6813
  %6816 = icmp eq i64 %6815, 0
  br i1 %6816, label %6823, label %6817
6817:
  %6818 = shl nuw i64 %6813, 32
  %6819 = ashr i64 %6818, 33
  %6820 = shl nuw i64 %6812, 32
  %6821 = ashr i64 %6820, 33
  %6822 = sub nsw i64 %6819, %6821
  br label %7123
6823:
  %6824 = and i64 %6813, 1
  %6825 = icmp ne i64 %6824, 0
  %6826 = and i64 %6813, 255
  %6827 = icmp eq i64 %6826, 10
  %6828 = or i1 %6825, %6827
  %6829 = and i64 %6813, 2
  %6830 = icmp eq i64 %6829, 0
  %6831 = select i1 %6830, i64 4, i64 255
  %6832 = and i64 %6831, %6813
  %6833 = select i1 %6828, i64 1, i64 %6832
  %6834 = icmp ne i64 %6814, 0
  %6835 = and i64 %6812, 255
  %6836 = icmp eq i64 %6835, 10
  %6837 = or i1 %6834, %6836
  %6838 = and i64 %6812, 2
  %6839 = icmp eq i64 %6838, 0
  %6840 = select i1 %6839, i64 4, i64 255
  %6841 = and i64 %6840, %6812
  %6842 = select i1 %6837, i64 1, i64 %6841
  %6843 = icmp ne i64 %6833, %6842
  %6844 = icmp eq i64 %6833, 1
  %6845 = or i1 %6843, %6844
  br i1 %6845, label %6846, label %6894
6846:
  %6847 = icmp eq i64 %6833, %6842
  %6848 = icmp eq i64 %6833, 14
  %6849 = or i1 %6847, %6848
  %6850 = icmp eq i64 %6842, 14
  %6851 = or i1 %6850, %6849
  br i1 %6851, label %6854, label %6852
6852:
  %6853 = or i64 %6811, 1
  store i64 %6853, ptr %5501, align 8
  br label %6854
6854:
  %6855 = phi i64 [ %6811, %6846 ], [ %6853, %6852 ]
  br i1 %6844, label %6861, label %6856
6856:
  %6857 = icmp samesign ult i64 %6833, 7
  br i1 %6857, label %6858, label %6861
6858:
  %6859 = getelementptr inbounds nuw i64, ptr @1, i64 %6833
  %6860 = load i64, ptr %6859, align 8
  br label %6861
6861:
  %6862 = phi i64 [ %6860, %6858 ], [ 2, %6854 ], [ 0, %6856 ]
  %6863 = icmp eq i64 %6842, 1
  br i1 %6863, label %7068, label %7063
6864:
  br i1 %6844, label %6870, label %6865
6865:
  %6866 = icmp samesign ult i64 %6833, 7
  br i1 %6866, label %6867, label %6870
6867:
  %6868 = getelementptr inbounds nuw i64, ptr @1, i64 %6833
  %6869 = load i64, ptr %6868, align 8
  br label %6870
6870:
  %6871 = phi i64 [ %6869, %6867 ], [ 2, %6864 ], [ 0, %6865 ]
  br i1 %6863, label %7076, label %7071
6872:
  br i1 %6844, label %6891, label %6894
6873:
  %6874 = shl nuw i64 %6813, 32
  %6875 = ashr i64 %6874, 33
  br label %6892
6876:
  %6877 = load i64, ptr %56, align 8
  %6878 = add i64 %6877, 200
  %6879 = inttoptr i64 %6878 to ptr
  %6880 = load i64, ptr %6879, align 8
  %6881 = lshr i64 %6813, 8
  %6882 = xor i64 %6881, -1
  %6883 = shl nsw i64 %6882, 3
  %6884 = add i64 %6880, %6883
  %6885 = inttoptr i64 %6884 to ptr
  %6886 = load i64, ptr %6885, align 8
  %6887 = add nsw i64 %6886, 40
  %6888 = inttoptr i64 %6887 to ptr
  %6889 = load i32, ptr %6888, align 4
  %6890 = sext i32 %6889 to i64
  br label %6892
6891:
  br i1 %6825, label %6873, label %6876
6892:
  %6893 = phi i64 [ %6875, %6873 ], [ %6890, %6876 ]
  br i1 %6834, label %7079, label %7082
6894:
  %6895 = phi i64 [ %6855, %6872 ], [ %6811, %6823 ]
  br i1 %6830, label %6898, label %6896
6896:
  %6897 = sub nsw i64 %6813, %6812
  br label %7123
6898:
  %6899 = icmp eq i64 %6833, 4
  %6900 = load i64, ptr %56, align 8
  %6901 = shl nuw nsw i64 %6813, 1
  br i1 %6899, label %6904, label %6902
6902:
  %6903 = shl nuw nsw i64 %6812, 1
  br label %7017
6904:
  %6905 = add i64 %6900, 4
  %6906 = add i64 %6905, %6901
  %6907 = inttoptr i64 %6906 to ptr
  %6908 = load i32, ptr %6907, align 4
  %6909 = shl nuw nsw i64 %6812, 1
  %6910 = add i64 %6905, %6909
  %6911 = inttoptr i64 %6910 to ptr
  %6912 = load i32, ptr %6911, align 4
  %6913 = icmp eq i32 %6908, %6912
  br i1 %6913, label %7017, label %6914
6914:
  %6915 = add nsw i64 %6900, %6901
  %6916 = add i64 %6915, 4
  %6917 = inttoptr i64 %6916 to ptr
  %6918 = load i32, ptr %6917, align 4
  %6919 = zext i32 %6918 to i64
  %6920 = shl nuw nsw i64 %6919, 1
  %6921 = add nsw i64 %6920, %6900
  %6922 = add i64 %6921, 4
  %6923 = inttoptr i64 %6922 to ptr
  %6924 = load i32, ptr %6923, align 4
  %6925 = add nsw i64 %6900, %6909
  %6926 = add i64 %6925, 4
  %6927 = inttoptr i64 %6926 to ptr
  %6928 = load i32, ptr %6927, align 4
  %6929 = zext i32 %6928 to i64
  %6930 = shl nuw nsw i64 %6929, 1
  %6931 = add nsw i64 %6930, %6900
  %6932 = add i64 %6931, 4
  %6933 = inttoptr i64 %6932 to ptr
  %6934 = load i32, ptr %6933, align 4
  %6935 = icmp eq i32 %6934, 6
  %6936 = icmp eq i32 %6924, 6
  %6937 = and i1 %6936, %6935
  br i1 %6937, label %7017, label %6938
6938:
  %6939 = inttoptr i64 %6931 to ptr
  %6940 = load i32, ptr %6939, align 4
  %6941 = icmp ult i32 %6940, 2
  br i1 %6941, label %6976, label %6942
6942:
  %6943 = and i64 %6813, 5
  %6944 = icmp eq i64 %6943, 4
  br i1 %6944, label %6945, label %6959
6945:
  %6946 = inttoptr i64 %6915 to ptr
  %6947 = load i32, ptr %6946, align 4
  %6948 = and i32 %6947, 1
  %6949 = icmp eq i32 %6948, 0
  br i1 %6949, label %6959, label %6950
6950:
  %6951 = xor i32 %6947, %6940
  %6952 = icmp ult i32 %6951, 2
  br i1 %6952, label %6953, label %6976
6953:
  %6954 = add nsw i64 %6931, 8
  %6955 = inttoptr i64 %6954 to ptr
  %6956 = load i32, ptr %6955, align 4
  %6957 = and i32 %6956, 1
  %6958 = icmp eq i32 %6957, 0
  br i1 %6958, label %7014, label %6976
6959:
  %6960 = add nsw i64 %6921, 8
  %6961 = inttoptr i64 %6960 to ptr
  %6962 = load i32, ptr %6961, align 4
  %6963 = zext i32 %6962 to i64
  %6964 = and i32 %6962, 1
  %6965 = icmp ne i32 %6964, 0
  %6966 = and i64 %6963, 255
  %6967 = icmp eq i64 %6966, 10
  %6968 = or i1 %6965, %6967
  br i1 %6968, label %6976, label %6969
6969:
  %6970 = and i32 %6962, 2
  %6971 = icmp eq i32 %6970, 0
  %6972 = select i1 %6971, i64 4, i64 254
  %6973 = and i64 %6972, %6963
  %6974 = icmp ne i64 %6973, 6
  %6975 = or i1 %6974, %6935
  br i1 %6975, label %6976, label %7014
6976:
  %6977 = inttoptr i64 %6921 to ptr
  %6978 = load i32, ptr %6977, align 4
  %6979 = icmp ult i32 %6978, 2
  br i1 %6979, label %7017, label %6980
6980:
  %6981 = and i64 %6812, 7
  %6982 = icmp eq i64 %6981, 4
  br i1 %6982, label %6983, label %6997
6983:
  %6984 = inttoptr i64 %6925 to ptr
  %6985 = load i32, ptr %6984, align 4
  %6986 = and i32 %6985, 1
  %6987 = icmp eq i32 %6986, 0
  br i1 %6987, label %6997, label %6988
6988:
  %6989 = xor i32 %6985, %6978
  %6990 = icmp ult i32 %6989, 2
  br i1 %6990, label %6991, label %7017
6991:
  %6992 = add nsw i64 %6921, 8
  %6993 = inttoptr i64 %6992 to ptr
  %6994 = load i32, ptr %6993, align 4
  %6995 = and i32 %6994, 1
  %6996 = icmp eq i32 %6995, 0
  br i1 %6996, label %7014, label %7017
6997:
  %6998 = add nsw i64 %6931, 8
  %6999 = inttoptr i64 %6998 to ptr
  %7000 = load i32, ptr %6999, align 4
  %7001 = zext i32 %7000 to i64
  %7002 = and i32 %7000, 1
  %7003 = icmp ne i32 %7002, 0
  %7004 = and i64 %7001, 255
  %7005 = icmp eq i64 %7004, 10
  %7006 = or i1 %7003, %7005
  br i1 %7006, label %7017, label %7007
7007:
  %7008 = and i32 %7000, 2
  %7009 = icmp eq i32 %7008, 0
  %7010 = select i1 %7009, i64 4, i64 254
  %7011 = and i64 %7010, %7001
  %7012 = icmp eq i64 %7011, 6
  br i1 %7012, label %7013, label %7017
7013:
  br i1 %6936, label %7017, label %7014
7014:
  %7015 = or i64 %6895, 1
  store i64 %7015, ptr %5501, align 8
  %7016 = load i64, ptr %56, align 8
  br label %7017
7017:
  %7018 = phi i64 [ %6903, %6902 ], [ %6909, %6997 ], [ %6909, %7007 ], [ %6909, %6976 ], [ %6909, %6988 ], [ %6909, %6914 ], [ %6909, %7013 ], [ %6909, %7014 ], [ %6909, %6904 ], [ %6909, %6991 ]
  %7019 = phi i64 [ %6900, %6902 ], [ %6900, %6997 ], [ %6900, %7007 ], [ %6900, %6976 ], [ %6900, %6988 ], [ %6900, %6914 ], [ %6900, %7013 ], [ %7016, %7014 ], [ %6900, %6904 ], [ %6900, %6991 ]
  %7020 = phi i64 [ %6895, %6902 ], [ %6895, %6997 ], [ %6895, %7007 ], [ %6895, %6976 ], [ %6895, %6988 ], [ %6895, %6914 ], [ %6895, %7013 ], [ %7015, %7014 ], [ %6895, %6904 ], [ %6895, %6991 ]
  %7021 = phi i1 [ false, %6902 ], [ true, %6997 ], [ true, %7007 ], [ true, %6976 ], [ true, %6988 ], [ true, %6914 ], [ true, %7013 ], [ true, %7014 ], [ false, %6904 ], [ true, %6991 ]
  %7022 = add nsw i64 %7019, %6901
  %7023 = inttoptr i64 %7022 to ptr
  %7024 = load i32, ptr %7023, align 4
  %7025 = lshr i32 %7024, 1
  %7026 = zext nneg i32 %7025 to i64
  %7027 = add nsw i64 %7019, %7018
  %7028 = inttoptr i64 %7027 to ptr
  %7029 = load i32, ptr %7028, align 4
  %7030 = lshr i32 %7029, 1
  %7031 = icmp eq i32 %7025, %7030
  br i1 %7031, label %7035, label %7032
7032:
  %7033 = zext nneg i32 %7030 to i64
  %7034 = sub nsw i64 %7026, %7033
  br label %7123
7035:
  br i1 %7021, label %7036, label %7044
7036:
  %7037 = add i64 %7022, 4
  %7038 = inttoptr i64 %7037 to ptr
  %7039 = load i32, ptr %7038, align 4
  %7040 = add i64 %7027, 4
  %7041 = inttoptr i64 %7040 to ptr
  %7042 = load i32, ptr %7041, align 4
  %7043 = icmp eq i32 %7039, %7042
  br i1 %7043, label %7122, label %7058
7044:
  %7045 = add nsw i64 %7022, 8
  %7046 = add nsw i64 %7027, 8
  br label %7100
7047:
  %7048 = sub nsw i64 %6813, %6812
  br label %7123
7049:
  %7050 = shl i64 %7120, 2
  %7051 = add i64 %7050, %7045
  %7052 = inttoptr i64 %7051 to ptr
  %7053 = load i32, ptr %7052, align 4
  %7054 = add i64 %7050, %7046
  %7055 = inttoptr i64 %7054 to ptr
  %7056 = load i32, ptr %7055, align 4
  %7057 = icmp eq i32 %7053, %7056
  br i1 %7057, label %7122, label %7058
7058:
  %7059 = phi i32 [ %7056, %7049 ], [ %7042, %7036 ]
  %7060 = phi i32 [ %7053, %7049 ], [ %7039, %7036 ]
  %7061 = zext i32 %7060 to i64
  %7062 = zext i32 %7059 to i64
  br label %6810
7063:
  %7064 = icmp samesign ult i64 %6842, 7
  br i1 %7064, label %7065, label %7068
7065:
  %7066 = getelementptr inbounds nuw i64, ptr @1, i64 %6842
  %7067 = load i64, ptr %7066, align 8
  br label %7068
7068:
  %7069 = phi i64 [ %7067, %7065 ], [ 2, %6861 ], [ 0, %7063 ]
  %7070 = icmp eq i64 %6862, %7069
  br i1 %7070, label %6872, label %6864
7071:
  %7072 = icmp samesign ult i64 %6842, 7
  br i1 %7072, label %7073, label %7076
7073:
  %7074 = getelementptr inbounds nuw i64, ptr @0, i64 %6842
  %7075 = load i64, ptr %7074, align 8
  br label %7076
7076:
  %7077 = phi i64 [ %7075, %7073 ], [ -2, %6870 ], [ 0, %7071 ]
  %7078 = add nsw i64 %7077, %6871
  br label %7123
7079:
  %7080 = shl nuw i64 %6812, 32
  %7081 = ashr i64 %7080, 33
  br label %7097
7082:
  %7083 = load i64, ptr %56, align 8
  %7084 = add i64 %7083, 200
  %7085 = inttoptr i64 %7084 to ptr
  %7086 = load i64, ptr %7085, align 8
  %7087 = lshr i64 %6812, 8
  %7088 = xor i64 %7087, -1
  %7089 = shl nsw i64 %7088, 3
  %7090 = add i64 %7086, %7089
  %7091 = inttoptr i64 %7090 to ptr
  %7092 = load i64, ptr %7091, align 8
  %7093 = add nsw i64 %7092, 40
  %7094 = inttoptr i64 %7093 to ptr
  %7095 = load i32, ptr %7094, align 4
  %7096 = sext i32 %7095 to i64
  br label %7097
7097:
  %7098 = phi i64 [ %7081, %7079 ], [ %7096, %7082 ]
  %7099 = sub nsw i64 %6893, %7098
  br label %7123
7100:
  %7101 = phi i64 [ 0, %7044 ], [ %7117, %7116 ]
  %7102 = shl nsw i64 %7101, 2
  %7103 = add nsw i64 %7102, %7045
  %7104 = add nsw i64 %7102, %7046
  %7105 = inttoptr i64 %7103 to ptr
  %7106 = load <8 x i32>, ptr %7105, align 4
  %7107 = inttoptr i64 %7104 to ptr
  %7108 = load <8 x i32>, ptr %7107, align 4
  %7109 = icmp ne <8 x i32> %7106, %7108
  %7110 = bitcast <8 x i1> %7109 to i8
  %7111 = icmp eq i8 %7110, 0
  br i1 %7111, label %7116, label %7112
7112:
  %7113 = tail call i8 @llvm.cttz.i8(i8 %7110, i1 true)
  %7114 = zext nneg i8 %7113 to i64
  %7115 = or disjoint i64 %7101, %7114
  br label %7119
7116:
  %7117 = add nuw nsw i64 %7101, 8
  %7118 = icmp samesign ult i64 %7117, %7026
  br i1 %7118, label %7100, label %7119
7119:
  %7120 = phi i64 [ %7115, %7112 ], [ %7117, %7116 ]
  %7121 = icmp slt i64 %7120, %7026
  br i1 %7121, label %7049, label %7047
7122:
  store i64 %6808, ptr %5501, align 8
  br label %7129
7123:
  %7124 = phi i64 [ %6822, %6817 ], [ %7078, %7076 ], [ %7099, %7097 ], [ %6897, %6896 ], [ %7034, %7032 ], [ %7048, %7047 ]
  store i64 %6808, ptr %5501, align 8
  %7125 = icmp sgt i64 %7124, -1
  br i1 %7125, label %7129, label %7128
7126:
  %7127 = icmp samesign ult i64 %7629, %6784
  br i1 %7127, label %7128, label %7129
7128:
  store i64 %6772, ptr %62, align 8
  br label %7133
7129:
  %7130 = icmp eq i64 %7629, %6784
  br i1 %7130, label %7131, label %7148
7131:
  %7132 = load i64, ptr %62, align 8
  br label %7133
7133:
  %7134 = phi i64 [ %6772, %7128 ], [ %7132, %7131 ]
  %7135 = phi i64 [ %7629, %7128 ], [ %6784, %7131 ]
  %7136 = load i64, ptr %56, align 8
  %7137 = lshr i64 %7628, 31
  %7138 = and i64 %7137, 8589934590
  %7139 = add nsw i64 %7136, %7138
  %7140 = add nsw i64 %7139, 8
  %7141 = inttoptr i64 %7139 to ptr
  %7142 = load i32, ptr %7141, align 4
  %7143 = lshr i32 %7142, 1
  %7144 = zext nneg i32 %7143 to i64
  %7145 = add nuw nsw i64 %7144, 7
  %7146 = lshr i64 %7145, 3
  %7147 = icmp eq i64 %7146, 0
  br i1 %7147, label %7631, label %7634
7148:
  %7149 = phi i64 [ %7135, %7631 ], [ %6784, %7129 ]
  %7150 = icmp eq i64 %6786, %6777
  br i1 %7150, label %7151, label %6783
7151:
  store i64 0, ptr %26, align 8
  call fastcc void @8(ptr %26, i64 %1, i64 %6772, i64 1)
  %7152 = load i64, ptr %26, align 8
  %7153 = load i64, ptr %56, align 8
  %7154 = shl nsw i64 %7152, 1
  %7155 = add nsw i64 %7153, %7154
  %7156 = inttoptr i64 %7155 to ptr
  br label %7646
7157:
  %7158 = add i64 %6801, 8
  %7159 = inttoptr i64 %7158 to ptr
  %7160 = load i64, ptr %7159, align 8
  br label %7627
7161:
  store i64 0, ptr %25, align 8
  %7162 = load i64, ptr %62, align 8
  %7163 = add nsw i64 %6787, %5576
  %7164 = inttoptr i64 %7163 to ptr
  %7165 = load i32, ptr %7164, align 4
  %7166 = lshr i32 %7165, 1
  %7167 = icmp eq i32 %7166, 0
  br i1 %7167, label %7522, label %7168
7168:
  %7169 = zext nneg i32 %7166 to i64
  %7170 = and i64 %6793, 3
  %7171 = icmp eq i64 %7170, 0
  %7172 = and i32 %6792, 1
  %7173 = icmp ne i32 %7172, 0
  %7174 = and i64 %6793, 254
  %7175 = icmp samesign ult i64 %7174, 14
  %7176 = select i1 %7173, i1 true, i1 %7175
  %7177 = insertelement <8 x i32> poison, i32 %6792, i64 0
  %7178 = shufflevector <8 x i32> %7177, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %7536
7179:
  br i1 %5502, label %7505, label %7180
7180:
  %7181 = load i64, ptr %5501, align 8
  %7182 = icmp eq i64 %7617, %7537
  br i1 %7182, label %7501, label %7183
7183:
  %7184 = phi i64 [ %7396, %7434 ], [ %7181, %7180 ]
  %7185 = phi i64 [ %7438, %7434 ], [ %7537, %7180 ]
  %7186 = phi i64 [ %7437, %7434 ], [ %7617, %7180 ]
  %7187 = and i64 %7185, 1
  %7188 = and i64 %7187, %7186
  %7189 = icmp eq i64 %7188, 0
  br i1 %7189, label %7196, label %7190
7190:
  %7191 = shl i64 %7186, 32
  %7192 = ashr i64 %7191, 33
  %7193 = shl i64 %7185, 32
  %7194 = ashr i64 %7193, 33
  %7195 = sub nsw i64 %7192, %7194
  br label %7502
7196:
  %7197 = and i64 %7186, 1
  %7198 = icmp ne i64 %7197, 0
  %7199 = and i64 %7186, 255
  %7200 = icmp eq i64 %7199, 10
  %7201 = or i1 %7198, %7200
  %7202 = and i64 %7186, 2
  %7203 = icmp eq i64 %7202, 0
  %7204 = select i1 %7203, i64 4, i64 255
  %7205 = and i64 %7204, %7186
  %7206 = select i1 %7201, i64 1, i64 %7205
  %7207 = icmp ne i64 %7187, 0
  %7208 = and i64 %7185, 255
  %7209 = icmp eq i64 %7208, 10
  %7210 = or i1 %7207, %7209
  %7211 = and i64 %7185, 2
  %7212 = icmp eq i64 %7211, 0
  %7213 = select i1 %7212, i64 4, i64 255
  %7214 = and i64 %7213, %7185
  %7215 = select i1 %7210, i64 1, i64 %7214
  %7216 = icmp ne i64 %7206, %7215
  %7217 = icmp eq i64 %7206, 1
  %7218 = or i1 %7216, %7217
  br i1 %7218, label %7219, label %7270
7219:
  %7220 = icmp eq i64 %7206, %7215
  %7221 = icmp eq i64 %7206, 14
  %7222 = or i1 %7220, %7221
  %7223 = icmp eq i64 %7215, 14
  %7224 = or i1 %7223, %7222
  br i1 %7224, label %7227, label %7225
7225:
  %7226 = or i64 %7184, 1
  store i64 %7226, ptr %5501, align 8
  br label %7227
7227:
  %7228 = phi i64 [ %7184, %7219 ], [ %7226, %7225 ]
  br i1 %7217, label %7234, label %7229
7229:
  %7230 = icmp samesign ult i64 %7206, 7
  br i1 %7230, label %7231, label %7234
7231:
  %7232 = getelementptr inbounds nuw i64, ptr @1, i64 %7206
  %7233 = load i64, ptr %7232, align 8
  br label %7234
7234:
  %7235 = phi i64 [ %7233, %7231 ], [ 2, %7227 ], [ 0, %7229 ]
  %7236 = icmp eq i64 %7215, 1
  br i1 %7236, label %7444, label %7439
7237:
  br i1 %7217, label %7243, label %7238
7238:
  %7239 = icmp samesign ult i64 %7206, 7
  br i1 %7239, label %7240, label %7243
7240:
  %7241 = getelementptr inbounds nuw i64, ptr @1, i64 %7206
  %7242 = load i64, ptr %7241, align 8
  br label %7243
7243:
  %7244 = phi i64 [ %7242, %7240 ], [ 2, %7237 ], [ 0, %7238 ]
  br i1 %7236, label %7452, label %7447
7245:
  br i1 %7217, label %7267, label %7270
7246:
  %7247 = shl i64 %7186, 32
  %7248 = ashr i64 %7247, 33
  br label %7268
7249:
  %7250 = ashr i64 %7186, 32
  %7251 = icmp eq i64 %7250, 0
  br i1 %7251, label %7252, label %7268
7252:
  %7253 = load i64, ptr %56, align 8
  %7254 = add i64 %7253, 200
  %7255 = inttoptr i64 %7254 to ptr
  %7256 = load i64, ptr %7255, align 8
  %7257 = lshr i64 %7186, 8
  %7258 = xor i64 %7257, -1
  %7259 = shl nsw i64 %7258, 3
  %7260 = add i64 %7256, %7259
  %7261 = inttoptr i64 %7260 to ptr
  %7262 = load i64, ptr %7261, align 8
  %7263 = add nsw i64 %7262, 40
  %7264 = inttoptr i64 %7263 to ptr
  %7265 = load i32, ptr %7264, align 4
  %7266 = sext i32 %7265 to i64
  br label %7268
7267:
  br i1 %7198, label %7246, label %7249
7268:
  %7269 = phi i64 [ %7248, %7246 ], [ %7266, %7252 ], [ %7250, %7249 ]
  br i1 %7207, label %7455, label %7458
7270:
  %7271 = phi i64 [ %7228, %7245 ], [ %7184, %7196 ]
  br i1 %7203, label %7274, label %7272
7272:
  %7273 = sub nsw i64 %7186, %7185
  br label %7502
7274:
  %7275 = icmp eq i64 %7206, 4
  %7276 = load i64, ptr %56, align 8
  %7277 = shl nsw i64 %7186, 1
  br i1 %7275, label %7280, label %7278
7278:
  %7279 = shl nsw i64 %7185, 1
  br label %7393
7280:
  %7281 = add i64 %7276, 4
  %7282 = add i64 %7281, %7277
  %7283 = inttoptr i64 %7282 to ptr
  %7284 = load i32, ptr %7283, align 4
  %7285 = shl nsw i64 %7185, 1
  %7286 = add i64 %7281, %7285
  %7287 = inttoptr i64 %7286 to ptr
  %7288 = load i32, ptr %7287, align 4
  %7289 = icmp eq i32 %7284, %7288
  br i1 %7289, label %7393, label %7290
7290:
  %7291 = add nsw i64 %7276, %7277
  %7292 = add i64 %7291, 4
  %7293 = inttoptr i64 %7292 to ptr
  %7294 = load i32, ptr %7293, align 4
  %7295 = zext i32 %7294 to i64
  %7296 = shl nuw nsw i64 %7295, 1
  %7297 = add nsw i64 %7296, %7276
  %7298 = add i64 %7297, 4
  %7299 = inttoptr i64 %7298 to ptr
  %7300 = load i32, ptr %7299, align 4
  %7301 = add nsw i64 %7276, %7285
  %7302 = add i64 %7301, 4
  %7303 = inttoptr i64 %7302 to ptr
  %7304 = load i32, ptr %7303, align 4
  %7305 = zext i32 %7304 to i64
  %7306 = shl nuw nsw i64 %7305, 1
  %7307 = add nsw i64 %7306, %7276
  %7308 = add i64 %7307, 4
  %7309 = inttoptr i64 %7308 to ptr
  %7310 = load i32, ptr %7309, align 4
  %7311 = icmp eq i32 %7310, 6
  %7312 = icmp eq i32 %7300, 6
  %7313 = and i1 %7312, %7311
  br i1 %7313, label %7393, label %7314
7314:
  %7315 = inttoptr i64 %7307 to ptr
  %7316 = load i32, ptr %7315, align 4
  %7317 = icmp ult i32 %7316, 2
  br i1 %7317, label %7352, label %7318
7318:
  %7319 = and i64 %7186, 5
  %7320 = icmp eq i64 %7319, 4
  br i1 %7320, label %7321, label %7335
7321:
  %7322 = inttoptr i64 %7291 to ptr
  %7323 = load i32, ptr %7322, align 4
  %7324 = and i32 %7323, 1
  %7325 = icmp eq i32 %7324, 0
  br i1 %7325, label %7335, label %7326
7326:
  %7327 = xor i32 %7323, %7316
  %7328 = icmp ult i32 %7327, 2
  br i1 %7328, label %7329, label %7352
7329:
  %7330 = add nsw i64 %7307, 8
  %7331 = inttoptr i64 %7330 to ptr
  %7332 = load i32, ptr %7331, align 4
  %7333 = and i32 %7332, 1
  %7334 = icmp eq i32 %7333, 0
  br i1 %7334, label %7390, label %7352
7335:
  %7336 = add nsw i64 %7297, 8
  %7337 = inttoptr i64 %7336 to ptr
  %7338 = load i32, ptr %7337, align 4
  %7339 = zext i32 %7338 to i64
  %7340 = and i32 %7338, 1
  %7341 = icmp ne i32 %7340, 0
  %7342 = and i64 %7339, 255
  %7343 = icmp eq i64 %7342, 10
  %7344 = or i1 %7341, %7343
  br i1 %7344, label %7352, label %7345
7345:
  %7346 = and i32 %7338, 2
  %7347 = icmp eq i32 %7346, 0
  %7348 = select i1 %7347, i64 4, i64 254
  %7349 = and i64 %7348, %7339
  %7350 = icmp ne i64 %7349, 6
  %7351 = or i1 %7350, %7311
  br i1 %7351, label %7352, label %7390
7352:
  %7353 = inttoptr i64 %7297 to ptr
  %7354 = load i32, ptr %7353, align 4
  %7355 = icmp ult i32 %7354, 2
  br i1 %7355, label %7393, label %7356
7356:
  %7357 = and i64 %7185, 7
  %7358 = icmp eq i64 %7357, 4
  br i1 %7358, label %7359, label %7373
7359:
  %7360 = inttoptr i64 %7301 to ptr
  %7361 = load i32, ptr %7360, align 4
  %7362 = and i32 %7361, 1
  %7363 = icmp eq i32 %7362, 0
  br i1 %7363, label %7373, label %7364
7364:
  %7365 = xor i32 %7361, %7354
  %7366 = icmp ult i32 %7365, 2
  br i1 %7366, label %7367, label %7393
7367:
  %7368 = add nsw i64 %7297, 8
  %7369 = inttoptr i64 %7368 to ptr
  %7370 = load i32, ptr %7369, align 4
  %7371 = and i32 %7370, 1
  %7372 = icmp eq i32 %7371, 0
  br i1 %7372, label %7390, label %7393
7373:
  %7374 = add nsw i64 %7307, 8
  %7375 = inttoptr i64 %7374 to ptr
  %7376 = load i32, ptr %7375, align 4
  %7377 = zext i32 %7376 to i64
  %7378 = and i32 %7376, 1
  %7379 = icmp ne i32 %7378, 0
  %7380 = and i64 %7377, 255
  %7381 = icmp eq i64 %7380, 10
  %7382 = or i1 %7379, %7381
  br i1 %7382, label %7393, label %7383
7383:
  %7384 = and i32 %7376, 2
  %7385 = icmp eq i32 %7384, 0
  %7386 = select i1 %7385, i64 4, i64 254
  %7387 = and i64 %7386, %7377
  %7388 = icmp eq i64 %7387, 6
  br i1 %7388, label %7389, label %7393
7389:
  br i1 %7312, label %7393, label %7390
7390:
  %7391 = or i64 %7271, 1
  store i64 %7391, ptr %5501, align 8
  %7392 = load i64, ptr %56, align 8
  br label %7393
7393:
  %7394 = phi i64 [ %7279, %7278 ], [ %7285, %7373 ], [ %7285, %7383 ], [ %7285, %7352 ], [ %7285, %7364 ], [ %7285, %7290 ], [ %7285, %7389 ], [ %7285, %7390 ], [ %7285, %7280 ], [ %7285, %7367 ]
  %7395 = phi i64 [ %7276, %7278 ], [ %7276, %7373 ], [ %7276, %7383 ], [ %7276, %7352 ], [ %7276, %7364 ], [ %7276, %7290 ], [ %7276, %7389 ], [ %7392, %7390 ], [ %7276, %7280 ], [ %7276, %7367 ]
  %7396 = phi i64 [ %7271, %7278 ], [ %7271, %7373 ], [ %7271, %7383 ], [ %7271, %7352 ], [ %7271, %7364 ], [ %7271, %7290 ], [ %7271, %7389 ], [ %7391, %7390 ], [ %7271, %7280 ], [ %7271, %7367 ]
  %7397 = phi i1 [ false, %7278 ], [ true, %7373 ], [ true, %7383 ], [ true, %7352 ], [ true, %7364 ], [ true, %7290 ], [ true, %7389 ], [ true, %7390 ], [ false, %7280 ], [ true, %7367 ]
  %7398 = add nsw i64 %7395, %7277
  %7399 = inttoptr i64 %7398 to ptr
  %7400 = load i32, ptr %7399, align 4
  %7401 = lshr i32 %7400, 1
  %7402 = zext nneg i32 %7401 to i64
  %7403 = add nsw i64 %7395, %7394
  %7404 = inttoptr i64 %7403 to ptr
  %7405 = load i32, ptr %7404, align 4
  %7406 = lshr i32 %7405, 1
  %7407 = icmp eq i32 %7401, %7406
  br i1 %7407, label %7411, label %7408
7408:
  %7409 = zext nneg i32 %7406 to i64
  %7410 = sub nsw i64 %7402, %7409
  br label %7502
7411:
  br i1 %7397, label %7412, label %7420
7412:
  %7413 = add i64 %7398, 4
  %7414 = inttoptr i64 %7413 to ptr
  %7415 = load i32, ptr %7414, align 4
  %7416 = add i64 %7403, 4
  %7417 = inttoptr i64 %7416 to ptr
  %7418 = load i32, ptr %7417, align 4
  %7419 = icmp eq i32 %7415, %7418
  br i1 %7419, label %7501, label %7434
7420:
  %7421 = add nsw i64 %7398, 8
  %7422 = add nsw i64 %7403, 8
  br label %7479
7423:
  %7424 = sub nsw i64 %7186, %7185
  br label %7502
7425:
  %7426 = shl i64 %7499, 2
  %7427 = add i64 %7426, %7421
  %7428 = inttoptr i64 %7427 to ptr
  %7429 = load i32, ptr %7428, align 4
  %7430 = add i64 %7426, %7422
  %7431 = inttoptr i64 %7430 to ptr
  %7432 = load i32, ptr %7431, align 4
  %7433 = icmp eq i32 %7429, %7432
  br i1 %7433, label %7501, label %7434
7434:
  %7435 = phi i32 [ %7432, %7425 ], [ %7418, %7412 ]
  %7436 = phi i32 [ %7429, %7425 ], [ %7415, %7412 ]
  %7437 = zext i32 %7436 to i64
  %7438 = zext i32 %7435 to i64
  br label %7183
7439:
  %7440 = icmp samesign ult i64 %7215, 7
  br i1 %7440, label %7441, label %7444
7441:
  %7442 = getelementptr inbounds nuw i64, ptr @1, i64 %7215
  %7443 = load i64, ptr %7442, align 8
  br label %7444
7444:
  %7445 = phi i64 [ %7443, %7441 ], [ 2, %7234 ], [ 0, %7439 ]
  %7446 = icmp eq i64 %7235, %7445
  br i1 %7446, label %7245, label %7237
7447:
  %7448 = icmp samesign ult i64 %7215, 7
  br i1 %7448, label %7449, label %7452
7449:
  %7450 = getelementptr inbounds nuw i64, ptr @0, i64 %7215
  %7451 = load i64, ptr %7450, align 8
  br label %7452
7452:
  %7453 = phi i64 [ %7451, %7449 ], [ -2, %7243 ], [ 0, %7447 ]
  %7454 = add nsw i64 %7453, %7244
  br label %7502
7455:
  %7456 = shl i64 %7185, 32
  %7457 = ashr i64 %7456, 33
  br label %7476
7458:
  %7459 = ashr i64 %7185, 32
  %7460 = icmp eq i64 %7459, 0
  br i1 %7460, label %7461, label %7476
7461:
  %7462 = load i64, ptr %56, align 8
  %7463 = add i64 %7462, 200
  %7464 = inttoptr i64 %7463 to ptr
  %7465 = load i64, ptr %7464, align 8
  %7466 = lshr i64 %7185, 8
  %7467 = xor i64 %7466, -1
  %7468 = shl nsw i64 %7467, 3
  %7469 = add i64 %7465, %7468
  %7470 = inttoptr i64 %7469 to ptr
  %7471 = load i64, ptr %7470, align 8
  %7472 = add nsw i64 %7471, 40
  %7473 = inttoptr i64 %7472 to ptr
  %7474 = load i32, ptr %7473, align 4
  %7475 = sext i32 %7474 to i64
  br label %7476
7476:
  %7477 = phi i64 [ %7457, %7455 ], [ %7475, %7461 ], [ %7459, %7458 ]
  %7478 = sub nsw i64 %7269, %7477
  br label %7502
7479:
  %7480 = phi i64 [ 0, %7420 ], [ %7496, %7495 ]
  %7481 = shl nsw i64 %7480, 2
  %7482 = add nsw i64 %7481, %7421
  %7483 = add nsw i64 %7481, %7422
  %7484 = inttoptr i64 %7482 to ptr
  %7485 = load <8 x i32>, ptr %7484, align 4
  %7486 = inttoptr i64 %7483 to ptr
  %7487 = load <8 x i32>, ptr %7486, align 4
  %7488 = icmp ne <8 x i32> %7485, %7487
  %7489 = bitcast <8 x i1> %7488 to i8
  %7490 = icmp eq i8 %7489, 0
  br i1 %7490, label %7495, label %7491
7491:
  %7492 = tail call i8 @llvm.cttz.i8(i8 %7489, i1 true)
  %7493 = zext nneg i8 %7492 to i64
  %7494 = or disjoint i64 %7480, %7493
  br label %7498
7495:
  %7496 = add nuw nsw i64 %7480, 8
  %7497 = icmp samesign ult i64 %7496, %7402
  br i1 %7497, label %7479, label %7498
7498:
  %7499 = phi i64 [ %7494, %7491 ], [ %7496, %7495 ]
  %7500 = icmp slt i64 %7499, %7402
  br i1 %7500, label %7425, label %7423
7501:
  store i64 %7181, ptr %5501, align 8
  br label %7508
7502:
  %7503 = phi i64 [ %7195, %7190 ], [ %7454, %7452 ], [ %7478, %7476 ], [ %7273, %7272 ], [ %7410, %7408 ], [ %7424, %7423 ]
  store i64 %7181, ptr %5501, align 8
  %7504 = icmp sgt i64 %7503, -1
  br i1 %7504, label %7508, label %7507
7505:
  %7506 = icmp slt i64 %7617, %7537
  br i1 %7506, label %7507, label %7508
7507:
  store i64 %7162, ptr %62, align 8
  br label %7508
7508:
  %7509 = phi i64 [ %7617, %7507 ], [ %7537, %7505 ], [ %7537, %7502 ], [ %7537, %7501 ]
  %7510 = icmp eq i64 %7617, %7509
  br i1 %7510, label %7511, label %7515
7511:
  %7512 = load i64, ptr %62, align 8
  %7513 = inttoptr i64 %7512 to ptr
  store i32 %7545, ptr %7513, align 4
  %7514 = add nsw i64 %7512, 4
  store i64 %7514, ptr %62, align 8
  br label %7515
7515:
  %7516 = icmp eq i64 %7539, %7169
  br i1 %7516, label %7517, label %7536
7517:
  %7518 = load i64, ptr %62, align 8
  %7519 = load i64, ptr %56, align 8
  %7520 = add nsw i64 %7519, %5576
  %7521 = inttoptr i64 %7520 to ptr
  br label %7522
7522:
  %7523 = phi ptr [ %7521, %7517 ], [ %7164, %7161 ]
  %7524 = phi i64 [ %7518, %7517 ], [ %7162, %7161 ]
  %7525 = phi i64 [ %7509, %7517 ], [ 0, %7161 ]
  %7526 = sub nsw i64 %7524, %7162
  %7527 = load i32, ptr %7523, align 4
  %7528 = lshr i32 %7527, 1
  %7529 = zext nneg i32 %7528 to i64
  %7530 = shl nuw nsw i64 %7529, 2
  %7531 = icmp eq i64 %7526, %7530
  br i1 %7531, label %7532, label %7533
7532:
  store i64 %7162, ptr %62, align 8
  br label %7619
7533:
  store i64 0, ptr %25, align 8
  call fastcc void @7(ptr %25, i64 %1, i64 %7162, i64 0)
  %7534 = load i64, ptr %25, align 8
  %7535 = shl i64 %7534, 32
  br label %7619
7536:
  %7537 = phi i64 [ 0, %7168 ], [ %7509, %7515 ]
  %7538 = phi i64 [ 0, %7168 ], [ %7539, %7515 ]
  %7539 = add nuw nsw i64 %7538, 1
  %7540 = load i64, ptr %56, align 8
  %7541 = shl i64 %7538, 2
  %7542 = add nuw nsw i64 %6782, %7541
  %7543 = add i64 %7542, %7540
  %7544 = inttoptr i64 %7543 to ptr
  %7545 = load i32, ptr %7544, align 4
  %7546 = zext i32 %7545 to i64
  store i64 0, ptr %24, align 8
  %7547 = add i64 %7540, 376
  %7548 = inttoptr i64 %7547 to ptr
  %7549 = load i64, ptr %7548, align 8
  %7550 = icmp eq i64 %7549, %7546
  br i1 %7550, label %7616, label %7551
7551:
  br i1 %7171, label %7574, label %7552
7552:
  br i1 %7176, label %7616, label %7553
7553:
  %7554 = shl nuw nsw i64 %7546, 1
  %7555 = add nsw i64 %7554, %7540
  %7556 = add i64 %7555, 4
  %7557 = inttoptr i64 %7556 to ptr
  %7558 = load i32, ptr %7557, align 4
  %7559 = zext i32 %7558 to i64
  %7560 = shl nuw nsw i64 %7559, 1
  %7561 = add nsw i64 %7560, %7540
  %7562 = add nsw i64 %7561, 8
  %7563 = inttoptr i64 %7561 to ptr
  %7564 = load i32, ptr %7563, align 4
  %7565 = lshr i32 %7564, 1
  %7566 = zext nneg i32 %7565 to i64
  br label %7592
7567:
  %7568 = add nsw i64 %7555, 8
  %7569 = shl i64 %7609, 2
  %7570 = add i64 %7568, %7569
  %7571 = inttoptr i64 %7570 to ptr
  %7572 = load i32, ptr %7571, align 4
  %7573 = zext i32 %7572 to i64
  br label %7611
7574:
  %7575 = xor i64 %7546, -2960836687051489901
  %7576 = zext i64 %7575 to i128
  %7577 = mul nuw i128 %7576, %6795
  %7578 = lshr i128 %7577, 64
  %7579 = xor i128 %7578, %7577
  %7580 = trunc i128 %7579 to i64
  %7581 = and i64 %7580, 262128
  %7582 = add nsw i64 %5499, %7581
  %7583 = inttoptr i64 %7582 to ptr
  %7584 = load i64, ptr %7583, align 8
  %7585 = shl nuw i64 %7546, 32
  %7586 = or disjoint i64 %7585, %6793
  %7587 = icmp eq i64 %7584, %7586
  br i1 %7587, label %7588, label %7614
7588:
  %7589 = add i64 %7582, 8
  %7590 = inttoptr i64 %7589 to ptr
  %7591 = load i64, ptr %7590, align 8
  br label %7611
7592:
  %7593 = phi i64 [ 0, %7553 ], [ %7606, %7605 ]
  %7594 = shl nsw i64 %7593, 2
  %7595 = add nsw i64 %7562, %7594
  %7596 = inttoptr i64 %7595 to ptr
  %7597 = load <8 x i32>, ptr %7596, align 4
  %7598 = icmp eq <8 x i32> %7597, %7178
  %7599 = bitcast <8 x i1> %7598 to i8
  %7600 = icmp eq i8 %7599, 0
  br i1 %7600, label %7605, label %7601
7601:
  %7602 = tail call i8 @llvm.cttz.i8(i8 %7599, i1 true)
  %7603 = zext nneg i8 %7602 to i64
  %7604 = or disjoint i64 %7593, %7603
  br label %7608
7605:
  %7606 = add nuw nsw i64 %7593, 8
  %7607 = icmp samesign ult i64 %7606, %7566
  br i1 %7607, label %7592, label %7608
7608:
  %7609 = phi i64 [ %7604, %7601 ], [ %7606, %7605 ]
  %7610 = icmp slt i64 %7609, %7566
  br i1 %7610, label %7567, label %7611
7611:
  %7612 = phi i64 [ %6793, %7608 ], [ %7591, %7588 ], [ %7573, %7567 ]
  %7613 = icmp eq i64 %7612, 0
  br i1 %7613, label %7614, label %7616
7614:
  call fastcc void @6(ptr %24, i64 %1, i64 %6793, i64 %7546)
  %7615 = load i64, ptr %24, align 8
  br label %7616
7616:
  %7617 = phi i64 [ %6793, %7536 ], [ %7612, %7611 ], [ %7615, %7614 ], [ %6793, %7552 ]
  %7618 = icmp eq i64 %7538, 0
  br i1 %7618, label %7507, label %7179
7619:
  %7620 = phi i64 [ %7535, %7533 ], [ %6781, %7532 ]
  %7621 = or i64 %7620, %7525
  %7622 = load i64, ptr %5501, align 8
  %7623 = icmp eq i64 %7622, 0
  br i1 %7623, label %7624, label %7627
7624:
  store i64 %6804, ptr %6802, align 8
  %7625 = add i64 %6801, 8
  %7626 = inttoptr i64 %7625 to ptr
  store i64 %7621, ptr %7626, align 8
  br label %7627
7627:
  %7628 = phi i64 [ %7160, %7157 ], [ %7621, %7624 ], [ %7621, %7619 ]
  %7629 = and i64 %7628, 4294967295
  %7630 = icmp eq i64 %6785, 0
  br i1 %7630, label %7128, label %6806
7631:
  %7632 = shl nuw nsw i64 %7144, 2
  %7633 = add nsw i64 %7632, %7134
  store i64 %7633, ptr %62, align 8
  br label %7148
7634:
  %7635 = phi i64 [ %7637, %7634 ], [ %7146, %7133 ]
  %7636 = phi i64 [ %7638, %7634 ], [ 0, %7133 ]
  %7637 = add nsw i64 %7635, -1
  %7638 = add nuw nsw i64 %7636, 8
  %7639 = shl nsw i64 %7636, 2
  %7640 = add nsw i64 %7140, %7639
  %7641 = add nsw i64 %7639, %7134
  %7642 = inttoptr i64 %7640 to ptr
  %7643 = load <8 x i32>, ptr %7642, align 4
  %7644 = inttoptr i64 %7641 to ptr
  store <8 x i32> %7643, ptr %7644, align 4
  %7645 = icmp samesign ugt i64 %7635, 1
  br i1 %7645, label %7634, label %7631
7646:
  %7647 = phi ptr [ %5578, %6746 ], [ %7156, %7151 ], [ %5578, %6755 ], [ %5578, %6749 ]
  %7648 = phi i64 [ %5576, %6746 ], [ %7154, %7151 ], [ %5576, %6755 ], [ %5576, %6749 ]
  %7649 = phi i64 [ %8210, %6746 ], [ %7152, %7151 ], [ %8210, %6755 ], [ %8210, %6749 ]
  store i64 0, ptr %23, align 8
  %7650 = load i64, ptr %62, align 8
  %7651 = load i32, ptr %7647, align 4
  %7652 = lshr i32 %7651, 1
  %7653 = icmp eq i32 %7652, 0
  br i1 %7653, label %8007, label %7654
7654:
  %7655 = zext nneg i32 %7652 to i64
  %7656 = add i64 %7648, 8
  %7657 = and i32 %8204, 1
  %7658 = icmp ne i32 %7657, 0
  %7659 = and i64 %8205, 254
  %7660 = icmp samesign ult i64 %7659, 14
  %7661 = select i1 %7658, i1 true, i1 %7660
  %7662 = insertelement <8 x i32> poison, i32 %8204, i64 0
  %7663 = shufflevector <8 x i32> %7662, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %8020
7664:
  br i1 %5502, label %7990, label %7665
7665:
  %7666 = load i64, ptr %5501, align 8
  %7667 = icmp eq i64 %8101, %8021
  br i1 %7667, label %7986, label %7668
7668:
  %7669 = phi i64 [ %7881, %7919 ], [ %7666, %7665 ]
  %7670 = phi i64 [ %7923, %7919 ], [ %8021, %7665 ]
  %7671 = phi i64 [ %7922, %7919 ], [ %8101, %7665 ]
  %7672 = and i64 %7670, 1
  %7673 = and i64 %7672, %7671
  %7674 = icmp eq i64 %7673, 0
  br i1 %7674, label %7681, label %7675
7675:
  %7676 = shl i64 %7671, 32
  %7677 = ashr i64 %7676, 33
  %7678 = shl i64 %7670, 32
  %7679 = ashr i64 %7678, 33
  %7680 = sub nsw i64 %7677, %7679
  br label %7987
7681:
  %7682 = and i64 %7671, 1
  %7683 = icmp ne i64 %7682, 0
  %7684 = and i64 %7671, 255
  %7685 = icmp eq i64 %7684, 10
  %7686 = or i1 %7683, %7685
  %7687 = and i64 %7671, 2
  %7688 = icmp eq i64 %7687, 0
  %7689 = select i1 %7688, i64 4, i64 255
  %7690 = and i64 %7689, %7671
  %7691 = select i1 %7686, i64 1, i64 %7690
  %7692 = icmp ne i64 %7672, 0
  %7693 = and i64 %7670, 255
  %7694 = icmp eq i64 %7693, 10
  %7695 = or i1 %7692, %7694
  %7696 = and i64 %7670, 2
  %7697 = icmp eq i64 %7696, 0
  %7698 = select i1 %7697, i64 4, i64 255
  %7699 = and i64 %7698, %7670
  %7700 = select i1 %7695, i64 1, i64 %7699
  %7701 = icmp ne i64 %7691, %7700
  %7702 = icmp eq i64 %7691, 1
  %7703 = or i1 %7701, %7702
  br i1 %7703, label %7704, label %7755
7704:
  %7705 = icmp eq i64 %7691, %7700
  %7706 = icmp eq i64 %7691, 14
  %7707 = or i1 %7705, %7706
  %7708 = icmp eq i64 %7700, 14
  %7709 = or i1 %7708, %7707
  br i1 %7709, label %7712, label %7710
7710:
  %7711 = or i64 %7669, 1
  store i64 %7711, ptr %5501, align 8
  br label %7712
7712:
  %7713 = phi i64 [ %7669, %7704 ], [ %7711, %7710 ]
  br i1 %7702, label %7719, label %7714
7714:
  %7715 = icmp samesign ult i64 %7691, 7
  br i1 %7715, label %7716, label %7719
7716:
  %7717 = getelementptr inbounds nuw i64, ptr @1, i64 %7691
  %7718 = load i64, ptr %7717, align 8
  br label %7719
7719:
  %7720 = phi i64 [ %7718, %7716 ], [ 2, %7712 ], [ 0, %7714 ]
  %7721 = icmp eq i64 %7700, 1
  br i1 %7721, label %7929, label %7924
7722:
  br i1 %7702, label %7728, label %7723
7723:
  %7724 = icmp samesign ult i64 %7691, 7
  br i1 %7724, label %7725, label %7728
7725:
  %7726 = getelementptr inbounds nuw i64, ptr @1, i64 %7691
  %7727 = load i64, ptr %7726, align 8
  br label %7728
7728:
  %7729 = phi i64 [ %7727, %7725 ], [ 2, %7722 ], [ 0, %7723 ]
  br i1 %7721, label %7937, label %7932
7730:
  br i1 %7702, label %7752, label %7755
7731:
  %7732 = shl i64 %7671, 32
  %7733 = ashr i64 %7732, 33
  br label %7753
7734:
  %7735 = ashr i64 %7671, 32
  %7736 = icmp eq i64 %7735, 0
  br i1 %7736, label %7737, label %7753
7737:
  %7738 = load i64, ptr %56, align 8
  %7739 = add i64 %7738, 200
  %7740 = inttoptr i64 %7739 to ptr
  %7741 = load i64, ptr %7740, align 8
  %7742 = lshr i64 %7671, 8
  %7743 = xor i64 %7742, -1
  %7744 = shl nsw i64 %7743, 3
  %7745 = add i64 %7741, %7744
  %7746 = inttoptr i64 %7745 to ptr
  %7747 = load i64, ptr %7746, align 8
  %7748 = add nsw i64 %7747, 40
  %7749 = inttoptr i64 %7748 to ptr
  %7750 = load i32, ptr %7749, align 4
  %7751 = sext i32 %7750 to i64
  br label %7753
7752:
  br i1 %7683, label %7731, label %7734
7753:
  %7754 = phi i64 [ %7733, %7731 ], [ %7751, %7737 ], [ %7735, %7734 ]
  br i1 %7692, label %7940, label %7943
7755:
  %7756 = phi i64 [ %7713, %7730 ], [ %7669, %7681 ]
  br i1 %7688, label %7759, label %7757
7757:
  %7758 = sub nsw i64 %7671, %7670
  br label %7987
7759:
  %7760 = icmp eq i64 %7691, 4
  %7761 = load i64, ptr %56, align 8
  %7762 = shl nsw i64 %7671, 1
  br i1 %7760, label %7765, label %7763
7763:
  %7764 = shl nsw i64 %7670, 1
  br label %7878
7765:
  %7766 = add i64 %7761, 4
  %7767 = add i64 %7766, %7762
  %7768 = inttoptr i64 %7767 to ptr
  %7769 = load i32, ptr %7768, align 4
  %7770 = shl nsw i64 %7670, 1
  %7771 = add i64 %7766, %7770
  %7772 = inttoptr i64 %7771 to ptr
  %7773 = load i32, ptr %7772, align 4
  %7774 = icmp eq i32 %7769, %7773
  br i1 %7774, label %7878, label %7775
7775:
  %7776 = add nsw i64 %7761, %7762
  %7777 = add i64 %7776, 4
  %7778 = inttoptr i64 %7777 to ptr
  %7779 = load i32, ptr %7778, align 4
  %7780 = zext i32 %7779 to i64
  %7781 = shl nuw nsw i64 %7780, 1
  %7782 = add nsw i64 %7781, %7761
  %7783 = add i64 %7782, 4
  %7784 = inttoptr i64 %7783 to ptr
  %7785 = load i32, ptr %7784, align 4
  %7786 = add nsw i64 %7761, %7770
  %7787 = add i64 %7786, 4
  %7788 = inttoptr i64 %7787 to ptr
  %7789 = load i32, ptr %7788, align 4
  %7790 = zext i32 %7789 to i64
  %7791 = shl nuw nsw i64 %7790, 1
  %7792 = add nsw i64 %7791, %7761
  %7793 = add i64 %7792, 4
  %7794 = inttoptr i64 %7793 to ptr
  %7795 = load i32, ptr %7794, align 4
  %7796 = icmp eq i32 %7795, 6
  %7797 = icmp eq i32 %7785, 6
  %7798 = and i1 %7797, %7796
  br i1 %7798, label %7878, label %7799
7799:
  %7800 = inttoptr i64 %7792 to ptr
  %7801 = load i32, ptr %7800, align 4
  %7802 = icmp ult i32 %7801, 2
  br i1 %7802, label %7837, label %7803
7803:
  %7804 = and i64 %7671, 5
  %7805 = icmp eq i64 %7804, 4
  br i1 %7805, label %7806, label %7820
7806:
  %7807 = inttoptr i64 %7776 to ptr
  %7808 = load i32, ptr %7807, align 4
  %7809 = and i32 %7808, 1
  %7810 = icmp eq i32 %7809, 0
  br i1 %7810, label %7820, label %7811
7811:
  %7812 = xor i32 %7808, %7801
  %7813 = icmp ult i32 %7812, 2
  br i1 %7813, label %7814, label %7837
7814:
  %7815 = add nsw i64 %7792, 8
  %7816 = inttoptr i64 %7815 to ptr
  %7817 = load i32, ptr %7816, align 4
  %7818 = and i32 %7817, 1
  %7819 = icmp eq i32 %7818, 0
  br i1 %7819, label %7875, label %7837
7820:
  %7821 = add nsw i64 %7782, 8
  %7822 = inttoptr i64 %7821 to ptr
  %7823 = load i32, ptr %7822, align 4
  %7824 = zext i32 %7823 to i64
  %7825 = and i32 %7823, 1
  %7826 = icmp ne i32 %7825, 0
  %7827 = and i64 %7824, 255
  %7828 = icmp eq i64 %7827, 10
  %7829 = or i1 %7826, %7828
  br i1 %7829, label %7837, label %7830
7830:
  %7831 = and i32 %7823, 2
  %7832 = icmp eq i32 %7831, 0
  %7833 = select i1 %7832, i64 4, i64 254
  %7834 = and i64 %7833, %7824
  %7835 = icmp ne i64 %7834, 6
  %7836 = or i1 %7835, %7796
  br i1 %7836, label %7837, label %7875
7837:
  %7838 = inttoptr i64 %7782 to ptr
  %7839 = load i32, ptr %7838, align 4
  %7840 = icmp ult i32 %7839, 2
  br i1 %7840, label %7878, label %7841
7841:
  %7842 = and i64 %7670, 7
  %7843 = icmp eq i64 %7842, 4
  br i1 %7843, label %7844, label %7858
7844:
  %7845 = inttoptr i64 %7786 to ptr
  %7846 = load i32, ptr %7845, align 4
  %7847 = and i32 %7846, 1
  %7848 = icmp eq i32 %7847, 0
  br i1 %7848, label %7858, label %7849
7849:
  %7850 = xor i32 %7846, %7839
  %7851 = icmp ult i32 %7850, 2
  br i1 %7851, label %7852, label %7878
7852:
  %7853 = add nsw i64 %7782, 8
  %7854 = inttoptr i64 %7853 to ptr
  %7855 = load i32, ptr %7854, align 4
  %7856 = and i32 %7855, 1
  %7857 = icmp eq i32 %7856, 0
  br i1 %7857, label %7875, label %7878
7858:
  %7859 = add nsw i64 %7792, 8
  %7860 = inttoptr i64 %7859 to ptr
  %7861 = load i32, ptr %7860, align 4
  %7862 = zext i32 %7861 to i64
  %7863 = and i32 %7861, 1
  %7864 = icmp ne i32 %7863, 0
  %7865 = and i64 %7862, 255
  %7866 = icmp eq i64 %7865, 10
  %7867 = or i1 %7864, %7866
  br i1 %7867, label %7878, label %7868
7868:
  %7869 = and i32 %7861, 2
  %7870 = icmp eq i32 %7869, 0
  %7871 = select i1 %7870, i64 4, i64 254
  %7872 = and i64 %7871, %7862
  %7873 = icmp eq i64 %7872, 6
  br i1 %7873, label %7874, label %7878
7874:
  br i1 %7797, label %7878, label %7875
7875:
  %7876 = or i64 %7756, 1
  store i64 %7876, ptr %5501, align 8
  %7877 = load i64, ptr %56, align 8
  br label %7878
7878:
  %7879 = phi i64 [ %7764, %7763 ], [ %7770, %7858 ], [ %7770, %7868 ], [ %7770, %7837 ], [ %7770, %7849 ], [ %7770, %7775 ], [ %7770, %7874 ], [ %7770, %7875 ], [ %7770, %7765 ], [ %7770, %7852 ]
  %7880 = phi i64 [ %7761, %7763 ], [ %7761, %7858 ], [ %7761, %7868 ], [ %7761, %7837 ], [ %7761, %7849 ], [ %7761, %7775 ], [ %7761, %7874 ], [ %7877, %7875 ], [ %7761, %7765 ], [ %7761, %7852 ]
  %7881 = phi i64 [ %7756, %7763 ], [ %7756, %7858 ], [ %7756, %7868 ], [ %7756, %7837 ], [ %7756, %7849 ], [ %7756, %7775 ], [ %7756, %7874 ], [ %7876, %7875 ], [ %7756, %7765 ], [ %7756, %7852 ]
  %7882 = phi i1 [ false, %7763 ], [ true, %7858 ], [ true, %7868 ], [ true, %7837 ], [ true, %7849 ], [ true, %7775 ], [ true, %7874 ], [ true, %7875 ], [ false, %7765 ], [ true, %7852 ]
  %7883 = add nsw i64 %7880, %7762
  %7884 = inttoptr i64 %7883 to ptr
  %7885 = load i32, ptr %7884, align 4
  %7886 = lshr i32 %7885, 1
  %7887 = zext nneg i32 %7886 to i64
  %7888 = add nsw i64 %7880, %7879
  %7889 = inttoptr i64 %7888 to ptr
  %7890 = load i32, ptr %7889, align 4
  %7891 = lshr i32 %7890, 1
  %7892 = icmp eq i32 %7886, %7891
  br i1 %7892, label %7896, label %7893
7893:
  %7894 = zext nneg i32 %7891 to i64
  %7895 = sub nsw i64 %7887, %7894
  br label %7987
7896:
  br i1 %7882, label %7897, label %7905
7897:
  %7898 = add i64 %7883, 4
  %7899 = inttoptr i64 %7898 to ptr
  %7900 = load i32, ptr %7899, align 4
  %7901 = add i64 %7888, 4
  %7902 = inttoptr i64 %7901 to ptr
  %7903 = load i32, ptr %7902, align 4
  %7904 = icmp eq i32 %7900, %7903
  br i1 %7904, label %7986, label %7919
7905:
  %7906 = add nsw i64 %7883, 8
  %7907 = add nsw i64 %7888, 8
  br label %7964
7908:
  %7909 = sub nsw i64 %7671, %7670
  br label %7987
7910:
  %7911 = shl i64 %7984, 2
  %7912 = add i64 %7911, %7906
  %7913 = inttoptr i64 %7912 to ptr
  %7914 = load i32, ptr %7913, align 4
  %7915 = add i64 %7911, %7907
  %7916 = inttoptr i64 %7915 to ptr
  %7917 = load i32, ptr %7916, align 4
  %7918 = icmp eq i32 %7914, %7917
  br i1 %7918, label %7986, label %7919
7919:
  %7920 = phi i32 [ %7917, %7910 ], [ %7903, %7897 ]
  %7921 = phi i32 [ %7914, %7910 ], [ %7900, %7897 ]
  %7922 = zext i32 %7921 to i64
  %7923 = zext i32 %7920 to i64
  br label %7668
7924:
  %7925 = icmp samesign ult i64 %7700, 7
  br i1 %7925, label %7926, label %7929
7926:
  %7927 = getelementptr inbounds nuw i64, ptr @1, i64 %7700
  %7928 = load i64, ptr %7927, align 8
  br label %7929
7929:
  %7930 = phi i64 [ %7928, %7926 ], [ 2, %7719 ], [ 0, %7924 ]
  %7931 = icmp eq i64 %7720, %7930
  br i1 %7931, label %7730, label %7722
7932:
  %7933 = icmp samesign ult i64 %7700, 7
  br i1 %7933, label %7934, label %7937
7934:
  %7935 = getelementptr inbounds nuw i64, ptr @0, i64 %7700
  %7936 = load i64, ptr %7935, align 8
  br label %7937
7937:
  %7938 = phi i64 [ %7936, %7934 ], [ -2, %7728 ], [ 0, %7932 ]
  %7939 = add nsw i64 %7938, %7729
  br label %7987
7940:
  %7941 = shl i64 %7670, 32
  %7942 = ashr i64 %7941, 33
  br label %7961
7943:
  %7944 = ashr i64 %7670, 32
  %7945 = icmp eq i64 %7944, 0
  br i1 %7945, label %7946, label %7961
7946:
  %7947 = load i64, ptr %56, align 8
  %7948 = add i64 %7947, 200
  %7949 = inttoptr i64 %7948 to ptr
  %7950 = load i64, ptr %7949, align 8
  %7951 = lshr i64 %7670, 8
  %7952 = xor i64 %7951, -1
  %7953 = shl nsw i64 %7952, 3
  %7954 = add i64 %7950, %7953
  %7955 = inttoptr i64 %7954 to ptr
  %7956 = load i64, ptr %7955, align 8
  %7957 = add nsw i64 %7956, 40
  %7958 = inttoptr i64 %7957 to ptr
  %7959 = load i32, ptr %7958, align 4
  %7960 = sext i32 %7959 to i64
  br label %7961
7961:
  %7962 = phi i64 [ %7942, %7940 ], [ %7960, %7946 ], [ %7944, %7943 ]
  %7963 = sub nsw i64 %7754, %7962
  br label %7987
7964:
  %7965 = phi i64 [ 0, %7905 ], [ %7981, %7980 ]
  %7966 = shl nsw i64 %7965, 2
  %7967 = add nsw i64 %7966, %7906
  %7968 = add nsw i64 %7966, %7907
  %7969 = inttoptr i64 %7967 to ptr
  %7970 = load <8 x i32>, ptr %7969, align 4
  %7971 = inttoptr i64 %7968 to ptr
  %7972 = load <8 x i32>, ptr %7971, align 4
  %7973 = icmp ne <8 x i32> %7970, %7972
  %7974 = bitcast <8 x i1> %7973 to i8
  %7975 = icmp eq i8 %7974, 0
  br i1 %7975, label %7980, label %7976
7976:
  %7977 = tail call i8 @llvm.cttz.i8(i8 %7974, i1 true)
  %7978 = zext nneg i8 %7977 to i64
  %7979 = or disjoint i64 %7965, %7978
  br label %7983
7980:
  %7981 = add nuw nsw i64 %7965, 8
  %7982 = icmp samesign ult i64 %7981, %7887
  br i1 %7982, label %7964, label %7983
7983:
  %7984 = phi i64 [ %7979, %7976 ], [ %7981, %7980 ]
  %7985 = icmp slt i64 %7984, %7887
  br i1 %7985, label %7910, label %7908
7986:
  store i64 %7666, ptr %5501, align 8
  br label %7993
7987:
  %7988 = phi i64 [ %7680, %7675 ], [ %7939, %7937 ], [ %7963, %7961 ], [ %7758, %7757 ], [ %7895, %7893 ], [ %7909, %7908 ]
  store i64 %7666, ptr %5501, align 8
  %7989 = icmp sgt i64 %7988, -1
  br i1 %7989, label %7993, label %7992
7990:
  %7991 = icmp slt i64 %8101, %8021
  br i1 %7991, label %7992, label %7993
7992:
  store i64 %7650, ptr %62, align 8
  br label %7993
7993:
  %7994 = phi i64 [ %8101, %7992 ], [ %8021, %7990 ], [ %8021, %7987 ], [ %8021, %7986 ]
  %7995 = icmp eq i64 %8101, %7994
  br i1 %7995, label %7996, label %8000
7996:
  %7997 = load i64, ptr %62, align 8
  %7998 = inttoptr i64 %7997 to ptr
  store i32 %8029, ptr %7998, align 4
  %7999 = add nsw i64 %7997, 4
  store i64 %7999, ptr %62, align 8
  br label %8000
8000:
  %8001 = icmp eq i64 %8023, %7655
  br i1 %8001, label %8002, label %8020
8002:
  %8003 = load i64, ptr %62, align 8
  %8004 = load i64, ptr %56, align 8
  %8005 = add nsw i64 %8004, %7648
  %8006 = inttoptr i64 %8005 to ptr
  br label %8007
8007:
  %8008 = phi ptr [ %8006, %8002 ], [ %7647, %7646 ]
  %8009 = phi i64 [ %8003, %8002 ], [ %7650, %7646 ]
  %8010 = phi i64 [ %7994, %8002 ], [ 0, %7646 ]
  %8011 = sub nsw i64 %8009, %7650
  %8012 = load i32, ptr %8008, align 4
  %8013 = lshr i32 %8012, 1
  %8014 = zext nneg i32 %8013 to i64
  %8015 = shl nuw nsw i64 %8014, 2
  %8016 = icmp eq i64 %8011, %8015
  br i1 %8016, label %8017, label %8018
8017:
  store i64 %7650, ptr %62, align 8
  br label %8181
8018:
  store i64 0, ptr %23, align 8
  call fastcc void @7(ptr %23, i64 %1, i64 %7650, i64 0)
  %8019 = load i64, ptr %23, align 8
  br label %8181
8020:
  %8021 = phi i64 [ 0, %7654 ], [ %7994, %8000 ]
  %8022 = phi i64 [ 0, %7654 ], [ %8023, %8000 ]
  %8023 = add nuw nsw i64 %8022, 1
  %8024 = load i64, ptr %56, align 8
  %8025 = shl i64 %8022, 2
  %8026 = add i64 %7656, %8025
  %8027 = add i64 %8026, %8024
  %8028 = inttoptr i64 %8027 to ptr
  %8029 = load i32, ptr %8028, align 4
  %8030 = zext i32 %8029 to i64
  store i64 0, ptr %22, align 8
  %8031 = add i64 %8024, 376
  %8032 = inttoptr i64 %8031 to ptr
  %8033 = load i64, ptr %8032, align 8
  %8034 = icmp eq i64 %8033, %8030
  br i1 %8034, label %8100, label %8075
8035:
  br i1 %7661, label %8100, label %8036
8036:
  %8037 = shl nuw nsw i64 %8030, 1
  %8038 = add nsw i64 %8037, %8024
  %8039 = add i64 %8038, 4
  %8040 = inttoptr i64 %8039 to ptr
  %8041 = load i32, ptr %8040, align 4
  %8042 = zext i32 %8041 to i64
  %8043 = shl nuw nsw i64 %8042, 1
  %8044 = add nsw i64 %8043, %8024
  %8045 = add nsw i64 %8044, 8
  %8046 = inttoptr i64 %8044 to ptr
  %8047 = load i32, ptr %8046, align 4
  %8048 = lshr i32 %8047, 1
  %8049 = zext nneg i32 %8048 to i64
  br label %8076
8050:
  %8051 = add nsw i64 %8038, 8
  %8052 = shl i64 %8093, 2
  %8053 = add i64 %8051, %8052
  %8054 = inttoptr i64 %8053 to ptr
  %8055 = load i32, ptr %8054, align 4
  %8056 = zext i32 %8055 to i64
  br label %8095
8057:
  %8058 = xor i64 %8030, -2960836687051489901
  %8059 = zext i64 %8058 to i128
  %8060 = mul nuw i128 %8059, %5557
  %8061 = lshr i128 %8060, 64
  %8062 = xor i128 %8061, %8060
  %8063 = trunc i128 %8062 to i64
  %8064 = and i64 %8063, 262128
  %8065 = add nsw i64 %5499, %8064
  %8066 = inttoptr i64 %8065 to ptr
  %8067 = load i64, ptr %8066, align 8
  %8068 = shl nuw i64 %8030, 32
  %8069 = or disjoint i64 %8068, %8205
  %8070 = icmp eq i64 %8067, %8069
  br i1 %8070, label %8071, label %8098
8071:
  %8072 = add i64 %8065, 8
  %8073 = inttoptr i64 %8072 to ptr
  %8074 = load i64, ptr %8073, align 8
  br label %8095
8075:
  br i1 %6748, label %8057, label %8035
8076:
  %8077 = phi i64 [ 0, %8036 ], [ %8090, %8089 ]
  %8078 = shl nsw i64 %8077, 2
  %8079 = add nsw i64 %8045, %8078
  %8080 = inttoptr i64 %8079 to ptr
  %8081 = load <8 x i32>, ptr %8080, align 4
  %8082 = icmp eq <8 x i32> %8081, %7663
  %8083 = bitcast <8 x i1> %8082 to i8
  %8084 = icmp eq i8 %8083, 0
  br i1 %8084, label %8089, label %8085
8085:
  %8086 = tail call i8 @llvm.cttz.i8(i8 %8083, i1 true)
  %8087 = zext nneg i8 %8086 to i64
  %8088 = or disjoint i64 %8077, %8087
  br label %8092
8089:
  %8090 = add nuw nsw i64 %8077, 8
  %8091 = icmp samesign ult i64 %8090, %8049
  br i1 %8091, label %8076, label %8092
8092:
  %8093 = phi i64 [ %8088, %8085 ], [ %8090, %8089 ]
  %8094 = icmp slt i64 %8093, %8049
  br i1 %8094, label %8050, label %8095
8095:
  %8096 = phi i64 [ %8205, %8092 ], [ %8074, %8071 ], [ %8056, %8050 ]
  %8097 = icmp eq i64 %8096, 0
  br i1 %8097, label %8098, label %8100
8098:
  call fastcc void @6(ptr %22, i64 %1, i64 %8205, i64 %8030)
  %8099 = load i64, ptr %22, align 8
  br label %8100
8100:
  %8101 = phi i64 [ %8205, %8020 ], [ %8096, %8095 ], [ %8099, %8098 ], [ %8205, %8035 ]
  %8102 = icmp eq i64 %8022, 0
  br i1 %8102, label %7992, label %7664
8103:
  %8104 = and i64 %8205, 3
  %8105 = icmp eq i64 %8104, 0
  br i1 %8105, label %8135, label %8106
8106:
  %8107 = and i32 %8204, 1
  %8108 = icmp ne i32 %8107, 0
  %8109 = and i64 %8205, 254
  %8110 = icmp samesign ult i64 %8109, 14
  %8111 = select i1 %8108, i1 true, i1 %8110
  br i1 %8111, label %8177, label %8112
8112:
  %8113 = shl nuw nsw i64 %5586, 1
  %8114 = add nsw i64 %8113, %5575
  %8115 = add i64 %8114, 4
  %8116 = inttoptr i64 %8115 to ptr
  %8117 = load i32, ptr %8116, align 4
  %8118 = zext i32 %8117 to i64
  %8119 = shl nuw nsw i64 %8118, 1
  %8120 = add nsw i64 %8119, %5575
  %8121 = add nsw i64 %8120, 8
  %8122 = inttoptr i64 %8120 to ptr
  %8123 = load i32, ptr %8122, align 4
  %8124 = lshr i32 %8123, 1
  %8125 = zext nneg i32 %8124 to i64
  %8126 = insertelement <8 x i32> poison, i32 %8204, i64 0
  %8127 = shufflevector <8 x i32> %8126, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %8153
8128:
  %8129 = add nsw i64 %8114, 8
  %8130 = shl i64 %8170, 2
  %8131 = add i64 %8129, %8130
  %8132 = inttoptr i64 %8131 to ptr
  %8133 = load i32, ptr %8132, align 4
  %8134 = zext i32 %8133 to i64
  br label %8172
8135:
  %8136 = xor i64 %5586, -2960836687051489901
  %8137 = zext i64 %8136 to i128
  %8138 = mul nuw i128 %8137, %5557
  %8139 = lshr i128 %8138, 64
  %8140 = xor i128 %8139, %8138
  %8141 = trunc i128 %8140 to i64
  %8142 = and i64 %8141, 262128
  %8143 = add nsw i64 %5499, %8142
  %8144 = inttoptr i64 %8143 to ptr
  %8145 = load i64, ptr %8144, align 8
  %8146 = shl nuw i64 %5586, 32
  %8147 = or disjoint i64 %8146, %8205
  %8148 = icmp eq i64 %8145, %8147
  br i1 %8148, label %8149, label %8175
8149:
  %8150 = add i64 %8143, 8
  %8151 = inttoptr i64 %8150 to ptr
  %8152 = load i64, ptr %8151, align 8
  br label %8172
8153:
  %8154 = phi i64 [ 0, %8112 ], [ %8167, %8166 ]
  %8155 = shl nsw i64 %8154, 2
  %8156 = add nsw i64 %8121, %8155
  %8157 = inttoptr i64 %8156 to ptr
  %8158 = load <8 x i32>, ptr %8157, align 4
  %8159 = icmp eq <8 x i32> %8158, %8127
  %8160 = bitcast <8 x i1> %8159 to i8
  %8161 = icmp eq i8 %8160, 0
  br i1 %8161, label %8166, label %8162
8162:
  %8163 = tail call i8 @llvm.cttz.i8(i8 %8160, i1 true)
  %8164 = zext nneg i8 %8163 to i64
  %8165 = or disjoint i64 %8154, %8164
  br label %8169
8166:
  %8167 = add nuw nsw i64 %8154, 8
  %8168 = icmp samesign ult i64 %8167, %8125
  br i1 %8168, label %8153, label %8169
8169:
  %8170 = phi i64 [ %8165, %8162 ], [ %8167, %8166 ]
  %8171 = icmp slt i64 %8170, %8125
  br i1 %8171, label %8128, label %8172
8172:
  %8173 = phi i64 [ %8205, %8169 ], [ %8152, %8149 ], [ %8134, %8128 ]
  %8174 = icmp eq i64 %8173, 0
  br i1 %8174, label %8175, label %8177
8175:
  call fastcc void @6(ptr %32, i64 %1, i64 %8205, i64 %5586)
  %8176 = load i64, ptr %32, align 8
  br label %8177
8177:
  %8178 = phi i64 [ %8205, %5582 ], [ %8173, %8172 ], [ %8176, %8175 ], [ %8205, %8106 ]
  %8179 = shl nuw i64 %8210, 32
  %8180 = or i64 %8178, %8179
  br label %8185
8181:
  %8182 = phi i64 [ %8019, %8018 ], [ %7649, %8017 ]
  %8183 = shl i64 %8182, 32
  %8184 = or i64 %8183, %8010
  br label %8185
8185:
  %8186 = phi i64 [ %6745, %6739 ], [ %8180, %8177 ], [ %8184, %8181 ]
  %8187 = load i64, ptr %5501, align 8
  %8188 = icmp eq i64 %8187, 0
  br i1 %8188, label %8189, label %10807
8189:
  store i64 %5568, ptr %5565, align 8
  %8190 = add i64 %5564, 8
  %8191 = inttoptr i64 %8190 to ptr
  store i64 %8186, ptr %8191, align 8
  br label %10807
8192:
  %8193 = phi i64 [ %10808, %10807 ], [ %8214, %8211 ], [ %10801, %10804 ], [ %10801, %10800 ], [ 0, %9304 ], [ 0, %9296 ]
  %8194 = lshr i64 %8193, 32
  %8195 = trunc nuw i64 %8194 to i32
  store i32 %8195, ptr %8208, align 4
  br label %8196
8196:
  %8197 = icmp eq i64 %4, %8200
  br i1 %8197, label %5503, label %8198
8198:
  %8199 = phi i64 [ 0, %10836 ], [ %8200, %8196 ]
  %8200 = add nuw nsw i64 %8199, 1
  %8201 = mul nsw i64 %8199, %3
  %8202 = add i64 %10846, %8201
  %8203 = inttoptr i64 %8202 to ptr
  %8204 = load i32, ptr %8203, align 4
  %8205 = zext i32 %8204 to i64
  %8206 = mul nsw i64 %8199, %10835
  %8207 = add i64 %8206, %63
  %8208 = inttoptr i64 %8207 to ptr
  %8209 = load i32, ptr %8208, align 4
  %8210 = zext i32 %8209 to i64
  br i1 %10847, label %5513, label %5505
8211:
  %8212 = add i64 %5536, 8
  %8213 = inttoptr i64 %8212 to ptr
  %8214 = load i64, ptr %8213, align 8
  br label %8192
8215:
  %8216 = shl nuw nsw i64 %8210, 1
  %8217 = add nsw i64 %5519, %8216
  %8218 = inttoptr i64 %8217 to ptr
  %8219 = load i32, ptr %8218, align 4
  %8220 = and i32 %8219, -2
  %8221 = icmp eq i32 %8220, 2
  br i1 %8221, label %8222, label %8231
8222:
  %8223 = add nsw i64 %8217, 8
  %8224 = inttoptr i64 %8223 to ptr
  %8225 = load i32, ptr %8224, align 4
  %8226 = zext i32 %8225 to i64
  store i64 0, ptr %21, align 8
  %8227 = add i64 %5519, 376
  %8228 = inttoptr i64 %8227 to ptr
  %8229 = load i64, ptr %8228, align 8
  %8230 = icmp eq i64 %8229, %8226
  br i1 %8230, label %10792, label %10718
8231:
  %8232 = and i64 %5525, 7
  %8233 = icmp eq i64 %8232, 4
  br i1 %8233, label %8234, label %9371
8234:
  %8235 = shl nuw nsw i64 %5525, 1
  %8236 = add nsw i64 %8235, %5519
  %8237 = inttoptr i64 %8236 to ptr
  %8238 = load i32, ptr %8237, align 4
  %8239 = lshr i32 %8238, 1
  %8240 = icmp eq i32 %8239, 0
  br i1 %8240, label %9371, label %8241
8241:
  %8242 = zext nneg i32 %8239 to i64
  %8243 = add i64 %8236, 4
  %8244 = inttoptr i64 %8243 to ptr
  %8245 = load i32, ptr %8244, align 4
  %8246 = zext i32 %8245 to i64
  %8247 = shl nuw nsw i64 %8246, 1
  %8248 = shl nuw nsw i64 %8242, 2
  %8249 = add i64 %5521, %8248
  %8250 = add i64 %8249, %8247
  %8251 = inttoptr i64 %8250 to ptr
  %8252 = load i32, ptr %8251, align 4
  %8253 = and i32 %8252, 3
  %8254 = icmp eq i32 %8253, 0
  br i1 %8254, label %9371, label %8255
8255:
  store i64 0, ptr %20, align 8
  %8256 = or disjoint i64 %8235, 4
  %8257 = add i64 %8256, %5519
  %8258 = inttoptr i64 %8257 to ptr
  %8259 = load i32, ptr %8258, align 4
  %8260 = zext i32 %8259 to i64
  %8261 = xor i64 %8260, -7046029254386353131
  %8262 = xor i64 %8210, -2960836687051489901
  %8263 = zext i64 %8261 to i128
  %8264 = zext i64 %8262 to i128
  %8265 = mul nuw i128 %8263, %8264
  %8266 = lshr i128 %8265, 64
  %8267 = xor i128 %8266, %8265
  %8268 = trunc i128 %8267 to i64
  %8269 = and i64 %8268, 524272
  %8270 = add nsw i64 %8269, %5498
  %8271 = inttoptr i64 %8270 to ptr
  %8272 = load i64, ptr %8271, align 8
  %8273 = shl nuw i64 %8210, 32
  %8274 = or disjoint i64 %8273, %8260
  %8275 = icmp eq i64 %8272, %8274
  br i1 %8275, label %8839, label %8843
8276:
  %8277 = load i64, ptr %56, align 8
  %8278 = shl i64 %9305, 1
  %8279 = and i64 %8278, 8589934590
  %8280 = load i64, ptr %62, align 8
  %8281 = lshr i64 %9305, 31
  %8282 = and i64 %8281, 8589934590
  %8283 = add nsw i64 %8277, %8282
  %8284 = inttoptr i64 %8283 to ptr
  %8285 = load i32, ptr %8284, align 4
  %8286 = lshr i32 %8285, 1
  %8287 = zext nneg i32 %8286 to i64
  %8288 = add nsw i64 %8283, 8
  %8289 = add nuw nsw i64 %8287, 7
  %8290 = lshr i64 %8289, 3
  %8291 = icmp eq i64 %8290, 0
  br i1 %8291, label %9308, label %9322
8292:
  %8293 = phi i64 [ 0, %8295 ], [ %8803, %8795 ]
  %8294 = icmp eq i64 %9337, %9318
  br i1 %8294, label %8805, label %9334
8295:
  %8296 = icmp slt i64 %9335, 1
  br i1 %8296, label %8292, label %8297
8297:
  %8298 = add i64 %9338, %9320
  %8299 = inttoptr i64 %8298 to ptr
  br label %9340
8300:
  %8301 = add i64 %9353, 4
  %8302 = inttoptr i64 %8301 to ptr
  %8303 = load i32, ptr %8302, align 4
  %8304 = zext i32 %8303 to i64
  %8305 = shl nuw nsw i64 %8304, 1
  %8306 = shl i64 %8392, 2
  %8307 = add i64 %9351, 8
  %8308 = add i64 %8307, %8306
  %8309 = add i64 %8308, %8305
  %8310 = inttoptr i64 %8309 to ptr
  %8311 = load i32, ptr %8310, align 4
  br label %8312
8312:
  %8313 = phi i32 [ %8311, %8300 ], [ %9350, %8391 ]
  %8314 = add i64 %8256, %9351
  %8315 = inttoptr i64 %8314 to ptr
  %8316 = load i32, ptr %8315, align 4
  %8317 = zext i32 %8316 to i64
  %8318 = shl nuw nsw i64 %8317, 1
  %8319 = add nsw i64 %9351, %8318
  %8320 = add nsw i64 %8319, 8
  %8321 = inttoptr i64 %8319 to ptr
  %8322 = load i32, ptr %8321, align 4
  %8323 = lshr i32 %8322, 1
  %8324 = zext nneg i32 %8323 to i64
  %8325 = icmp ult i32 %8322, 258
  br i1 %8325, label %8326, label %8345
8326:
  %8327 = insertelement <8 x i32> poison, i32 %8313, i64 0
  %8328 = shufflevector <8 x i32> %8327, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %8329
8329:
  %8330 = phi i64 [ %8343, %8342 ], [ 0, %8326 ]
  %8331 = shl nsw i64 %8330, 2
  %8332 = add nsw i64 %8331, %8320
  %8333 = inttoptr i64 %8332 to ptr
  %8334 = load <8 x i32>, ptr %8333, align 4
  %8335 = icmp eq <8 x i32> %8334, %8328
  %8336 = bitcast <8 x i1> %8335 to i8
  %8337 = icmp eq i8 %8336, 0
  br i1 %8337, label %8342, label %8338
8338:
  %8339 = tail call i8 @llvm.cttz.i8(i8 %8336, i1 true)
  %8340 = zext nneg i8 %8339 to i64
  %8341 = or disjoint i64 %8330, %8340
  br label %8357
8342:
  %8343 = add nuw nsw i64 %8330, 8
  %8344 = icmp samesign ult i64 %8343, %8324
  br i1 %8344, label %8329, label %8357
8345:
  %8346 = zext i32 %8313 to i64
  %8347 = load i64, ptr %5501, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %8320, i64 %8324, i64 %8346)
  %8348 = load i64, ptr %7, align 8
  store i64 %8347, ptr %5501, align 8
  %8349 = icmp slt i64 %8348, %8324
  br i1 %8349, label %8350, label %8356
8350:
  %8351 = shl i64 %8348, 2
  %8352 = add i64 %8351, %8320
  %8353 = inttoptr i64 %8352 to ptr
  %8354 = load i32, ptr %8353, align 4
  %8355 = icmp eq i32 %8313, %8354
  br i1 %8355, label %8361, label %8356
8356:
  br label %8361
8357:
  %8358 = phi i64 [ %8341, %8338 ], [ %8343, %8342 ]
  %8359 = icmp slt i64 %8358, %8324
  %8360 = select i1 %8359, i64 %8358, i64 -1
  br label %8361
8361:
  %8362 = phi i64 [ %8360, %8357 ], [ -1, %8356 ], [ %8348, %8350 ]
  %8363 = tail call i64 @llvm.smax.i64(i64 %8362, i64 0)
  %8364 = load i64, ptr %56, align 8
  %8365 = shl i64 %8363, 2
  %8366 = add i64 %9321, %8365
  %8367 = add i64 %8366, %8364
  %8368 = inttoptr i64 %8367 to ptr
  %8369 = load i32, ptr %8368, align 4
  %8370 = zext i32 %8369 to i64
  store i64 0, ptr %17, align 8
  %8371 = add i64 %8364, 376
  %8372 = inttoptr i64 %8371 to ptr
  %8373 = load i64, ptr %8372, align 8
  %8374 = icmp eq i64 %8373, %9349
  br i1 %8374, label %9361, label %8394
8375:
  %8376 = phi i64 [ 0, %9340 ], [ %8389, %8388 ]
  %8377 = shl nsw i64 %8376, 2
  %8378 = add nsw i64 %9354, %8377
  %8379 = inttoptr i64 %8378 to ptr
  %8380 = load <8 x i32>, ptr %8379, align 4
  %8381 = icmp eq <8 x i32> %8380, %9360
  %8382 = bitcast <8 x i1> %8381 to i8
  %8383 = icmp eq i8 %8382, 0
  br i1 %8383, label %8388, label %8384
8384:
  %8385 = tail call i8 @llvm.cttz.i8(i8 %8382, i1 true)
  %8386 = zext nneg i8 %8385 to i64
  %8387 = or disjoint i64 %8376, %8386
  br label %8391
8388:
  %8389 = add nuw nsw i64 %8376, 8
  %8390 = icmp samesign ult i64 %8389, %9358
  br i1 %8390, label %8375, label %8391
8391:
  %8392 = phi i64 [ %8387, %8384 ], [ %8389, %8388 ]
  %8393 = icmp slt i64 %8392, %9358
  br i1 %8393, label %8300, label %8312
8394:
  %8395 = and i64 %8370, 3
  %8396 = icmp eq i64 %8395, 0
  br i1 %8396, label %8425, label %8397
8397:
  %8398 = and i32 %8369, 1
  %8399 = icmp ne i32 %8398, 0
  %8400 = and i64 %8370, 254
  %8401 = icmp samesign ult i64 %8400, 14
  %8402 = select i1 %8399, i1 true, i1 %8401
  br i1 %8402, label %9361, label %8403
8403:
  %8404 = add nsw i64 %8364, %9352
  %8405 = add i64 %8404, 4
  %8406 = inttoptr i64 %8405 to ptr
  %8407 = load i32, ptr %8406, align 4
  %8408 = zext i32 %8407 to i64
  %8409 = shl nuw nsw i64 %8408, 1
  %8410 = add nsw i64 %8409, %8364
  %8411 = add nsw i64 %8410, 8
  %8412 = inttoptr i64 %8410 to ptr
  %8413 = load i32, ptr %8412, align 4
  %8414 = lshr i32 %8413, 1
  %8415 = zext nneg i32 %8414 to i64
  %8416 = insertelement <8 x i32> poison, i32 %8369, i64 0
  %8417 = shufflevector <8 x i32> %8416, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %8445
8418:
  %8419 = add nsw i64 %8404, 8
  %8420 = shl i64 %8462, 2
  %8421 = add i64 %8419, %8420
  %8422 = inttoptr i64 %8421 to ptr
  %8423 = load i32, ptr %8422, align 4
  %8424 = zext i32 %8423 to i64
  br label %8464
8425:
  %8426 = xor i64 %8370, -7046029254386353131
  %8427 = xor i64 %9349, -2960836687051489901
  %8428 = zext i64 %8426 to i128
  %8429 = zext i64 %8427 to i128
  %8430 = mul nuw i128 %8428, %8429
  %8431 = lshr i128 %8430, 64
  %8432 = xor i128 %8431, %8430
  %8433 = trunc i128 %8432 to i64
  %8434 = and i64 %8433, 262128
  %8435 = add nsw i64 %5499, %8434
  %8436 = inttoptr i64 %8435 to ptr
  %8437 = load i64, ptr %8436, align 8
  %8438 = shl nuw i64 %9349, 32
  %8439 = or disjoint i64 %8438, %8370
  %8440 = icmp eq i64 %8437, %8439
  br i1 %8440, label %8441, label %8467
8441:
  %8442 = add i64 %8435, 8
  %8443 = inttoptr i64 %8442 to ptr
  %8444 = load i64, ptr %8443, align 8
  br label %8464
8445:
  %8446 = phi i64 [ 0, %8403 ], [ %8459, %8458 ]
  %8447 = shl nsw i64 %8446, 2
  %8448 = add nsw i64 %8411, %8447
  %8449 = inttoptr i64 %8448 to ptr
  %8450 = load <8 x i32>, ptr %8449, align 4
  %8451 = icmp eq <8 x i32> %8450, %8417
  %8452 = bitcast <8 x i1> %8451 to i8
  %8453 = icmp eq i8 %8452, 0
  br i1 %8453, label %8458, label %8454
8454:
  %8455 = tail call i8 @llvm.cttz.i8(i8 %8452, i1 true)
  %8456 = zext nneg i8 %8455 to i64
  %8457 = or disjoint i64 %8446, %8456
  br label %8461
8458:
  %8459 = add nuw nsw i64 %8446, 8
  %8460 = icmp samesign ult i64 %8459, %8415
  br i1 %8460, label %8445, label %8461
8461:
  %8462 = phi i64 [ %8457, %8454 ], [ %8459, %8458 ]
  %8463 = icmp slt i64 %8462, %8415
  br i1 %8463, label %8418, label %8464
8464:
  %8465 = phi i64 [ %8370, %8461 ], [ %8444, %8441 ], [ %8424, %8418 ]
  %8466 = icmp eq i64 %8465, 0
  br i1 %8466, label %8467, label %9361
8467:
  call fastcc void @6(ptr %17, i64 %1, i64 %8370, i64 %9349)
  %8468 = load i64, ptr %17, align 8
  br label %9361
8469:
  %8470 = load i64, ptr %5501, align 8
  %8471 = icmp eq i64 %9362, %9341
  br i1 %8471, label %8790, label %8472
8472:
  %8473 = phi i64 [ %8685, %8723 ], [ %8470, %8469 ]
  %8474 = phi i64 [ %8727, %8723 ], [ %9341, %8469 ]
  %8475 = phi i64 [ %8726, %8723 ], [ %9362, %8469 ]
  %8476 = and i64 %8474, 1
  %8477 = and i64 %8476, %8475
  %8478 = icmp eq i64 %8477, 0
  br i1 %8478, label %8485, label %8479
8479:
  %8480 = shl i64 %8475, 32
  %8481 = ashr i64 %8480, 33
  %8482 = shl i64 %8474, 32
  %8483 = ashr i64 %8482, 33
  %8484 = sub nsw i64 %8481, %8483
  br label %8791
8485:
  %8486 = and i64 %8475, 1
  %8487 = icmp ne i64 %8486, 0
  %8488 = and i64 %8475, 255
  %8489 = icmp eq i64 %8488, 10
  %8490 = or i1 %8487, %8489
  %8491 = and i64 %8475, 2
  %8492 = icmp eq i64 %8491, 0
  %8493 = select i1 %8492, i64 4, i64 255
  %8494 = and i64 %8493, %8475
  %8495 = select i1 %8490, i64 1, i64 %8494
  %8496 = icmp ne i64 %8476, 0
  %8497 = and i64 %8474, 255
  %8498 = icmp eq i64 %8497, 10
  %8499 = or i1 %8496, %8498
  %8500 = and i64 %8474, 2
  %8501 = icmp eq i64 %8500, 0
  %8502 = select i1 %8501, i64 4, i64 255
  %8503 = and i64 %8502, %8474
  %8504 = select i1 %8499, i64 1, i64 %8503
  %8505 = icmp ne i64 %8495, %8504
  %8506 = icmp eq i64 %8495, 1
  %8507 = or i1 %8505, %8506
  br i1 %8507, label %8508, label %8559
8508:
  %8509 = icmp eq i64 %8495, %8504
  %8510 = icmp eq i64 %8495, 14
  %8511 = or i1 %8509, %8510
  %8512 = icmp eq i64 %8504, 14
  %8513 = or i1 %8512, %8511
  br i1 %8513, label %8516, label %8514
8514:
  %8515 = or i64 %8473, 1
  store i64 %8515, ptr %5501, align 8
  br label %8516
8516:
  %8517 = phi i64 [ %8473, %8508 ], [ %8515, %8514 ]
  br i1 %8506, label %8523, label %8518
8518:
  %8519 = icmp samesign ult i64 %8495, 7
  br i1 %8519, label %8520, label %8523
8520:
  %8521 = getelementptr inbounds nuw i64, ptr @1, i64 %8495
  %8522 = load i64, ptr %8521, align 8
  br label %8523
8523:
  %8524 = phi i64 [ %8522, %8520 ], [ 2, %8516 ], [ 0, %8518 ]
  %8525 = icmp eq i64 %8504, 1
  br i1 %8525, label %8733, label %8728
8526:
  br i1 %8506, label %8532, label %8527
8527:
  %8528 = icmp samesign ult i64 %8495, 7
  br i1 %8528, label %8529, label %8532
8529:
  %8530 = getelementptr inbounds nuw i64, ptr @1, i64 %8495
  %8531 = load i64, ptr %8530, align 8
  br label %8532
8532:
  %8533 = phi i64 [ %8531, %8529 ], [ 2, %8526 ], [ 0, %8527 ]
  br i1 %8525, label %8741, label %8736
8534:
  br i1 %8506, label %8556, label %8559
8535:
  %8536 = shl i64 %8475, 32
  %8537 = ashr i64 %8536, 33
  br label %8557
8538:
  %8539 = ashr i64 %8475, 32
  %8540 = icmp eq i64 %8539, 0
  br i1 %8540, label %8541, label %8557
8541:
  %8542 = load i64, ptr %56, align 8
  %8543 = add i64 %8542, 200
  %8544 = inttoptr i64 %8543 to ptr
  %8545 = load i64, ptr %8544, align 8
  %8546 = lshr i64 %8475, 8
  %8547 = xor i64 %8546, -1
  %8548 = shl nsw i64 %8547, 3
  %8549 = add i64 %8545, %8548
  %8550 = inttoptr i64 %8549 to ptr
  %8551 = load i64, ptr %8550, align 8
  %8552 = add nsw i64 %8551, 40
  %8553 = inttoptr i64 %8552 to ptr
  %8554 = load i32, ptr %8553, align 4
  %8555 = sext i32 %8554 to i64
  br label %8557
8556:
  br i1 %8487, label %8535, label %8538
8557:
  %8558 = phi i64 [ %8537, %8535 ], [ %8555, %8541 ], [ %8539, %8538 ]
  br i1 %8496, label %8744, label %8747
8559:
  %8560 = phi i64 [ %8517, %8534 ], [ %8473, %8485 ]
  br i1 %8492, label %8563, label %8561
8561:
  %8562 = sub nsw i64 %8475, %8474
  br label %8791
8563:
  %8564 = icmp eq i64 %8495, 4
  %8565 = load i64, ptr %56, align 8
  %8566 = shl nsw i64 %8475, 1
  br i1 %8564, label %8569, label %8567
8567:
  %8568 = shl nsw i64 %8474, 1
  br label %8682
8569:
  %8570 = add i64 %8565, 4
  %8571 = add i64 %8570, %8566
  %8572 = inttoptr i64 %8571 to ptr
  %8573 = load i32, ptr %8572, align 4
  %8574 = shl nsw i64 %8474, 1
  %8575 = add i64 %8570, %8574
  %8576 = inttoptr i64 %8575 to ptr
  %8577 = load i32, ptr %8576, align 4
  %8578 = icmp eq i32 %8573, %8577
  br i1 %8578, label %8682, label %8579
8579:
  %8580 = add nsw i64 %8565, %8566
  %8581 = add i64 %8580, 4
  %8582 = inttoptr i64 %8581 to ptr
  %8583 = load i32, ptr %8582, align 4
  %8584 = zext i32 %8583 to i64
  %8585 = shl nuw nsw i64 %8584, 1
  %8586 = add nsw i64 %8585, %8565
  %8587 = add i64 %8586, 4
  %8588 = inttoptr i64 %8587 to ptr
  %8589 = load i32, ptr %8588, align 4
  %8590 = add nsw i64 %8565, %8574
  %8591 = add i64 %8590, 4
  %8592 = inttoptr i64 %8591 to ptr
  %8593 = load i32, ptr %8592, align 4
  %8594 = zext i32 %8593 to i64
  %8595 = shl nuw nsw i64 %8594, 1
  %8596 = add nsw i64 %8595, %8565
  %8597 = add i64 %8596, 4
  %8598 = inttoptr i64 %8597 to ptr
  %8599 = load i32, ptr %8598, align 4
  %8600 = icmp eq i32 %8599, 6
  %8601 = icmp eq i32 %8589, 6
  %8602 = and i1 %8601, %8600
  br i1 %8602, label %8682, label %8603
8603:
  %8604 = inttoptr i64 %8596 to ptr
  %8605 = load i32, ptr %8604, align 4
  %8606 = icmp ult i32 %8605, 2
  br i1 %8606, label %8641, label %8607
8607:
  %8608 = and i64 %8475, 5
  %8609 = icmp eq i64 %8608, 4
  br i1 %8609, label %8610, label %8624
8610:
  %8611 = inttoptr i64 %8580 to ptr
  %8612 = load i32, ptr %8611, align 4
  %8613 = and i32 %8612, 1
  %8614 = icmp eq i32 %8613, 0
  br i1 %8614, label %8624, label %8615
8615:
  %8616 = xor i32 %8612, %8605
  %8617 = icmp ult i32 %8616, 2
  br i1 %8617, label %8618, label %8641
8618:
  %8619 = add nsw i64 %8596, 8
  %8620 = inttoptr i64 %8619 to ptr
  %8621 = load i32, ptr %8620, align 4
  %8622 = and i32 %8621, 1
  %8623 = icmp eq i32 %8622, 0
  br i1 %8623, label %8679, label %8641
8624:
  %8625 = add nsw i64 %8586, 8
  %8626 = inttoptr i64 %8625 to ptr
  %8627 = load i32, ptr %8626, align 4
  %8628 = zext i32 %8627 to i64
  %8629 = and i32 %8627, 1
  %8630 = icmp ne i32 %8629, 0
  %8631 = and i64 %8628, 255
  %8632 = icmp eq i64 %8631, 10
  %8633 = or i1 %8630, %8632
  br i1 %8633, label %8641, label %8634
8634:
  %8635 = and i32 %8627, 2
  %8636 = icmp eq i32 %8635, 0
  %8637 = select i1 %8636, i64 4, i64 254
  %8638 = and i64 %8637, %8628
  %8639 = icmp ne i64 %8638, 6
  %8640 = or i1 %8639, %8600
  br i1 %8640, label %8641, label %8679
8641:
  %8642 = inttoptr i64 %8586 to ptr
  %8643 = load i32, ptr %8642, align 4
  %8644 = icmp ult i32 %8643, 2
  br i1 %8644, label %8682, label %8645
8645:
  %8646 = and i64 %8474, 7
  %8647 = icmp eq i64 %8646, 4
  br i1 %8647, label %8648, label %8662
8648:
  %8649 = inttoptr i64 %8590 to ptr
  %8650 = load i32, ptr %8649, align 4
  %8651 = and i32 %8650, 1
  %8652 = icmp eq i32 %8651, 0
  br i1 %8652, label %8662, label %8653
8653:
  %8654 = xor i32 %8650, %8643
  %8655 = icmp ult i32 %8654, 2
  br i1 %8655, label %8656, label %8682
8656:
  %8657 = add nsw i64 %8586, 8
  %8658 = inttoptr i64 %8657 to ptr
  %8659 = load i32, ptr %8658, align 4
  %8660 = and i32 %8659, 1
  %8661 = icmp eq i32 %8660, 0
  br i1 %8661, label %8679, label %8682
8662:
  %8663 = add nsw i64 %8596, 8
  %8664 = inttoptr i64 %8663 to ptr
  %8665 = load i32, ptr %8664, align 4
  %8666 = zext i32 %8665 to i64
  %8667 = and i32 %8665, 1
  %8668 = icmp ne i32 %8667, 0
  %8669 = and i64 %8666, 255
  %8670 = icmp eq i64 %8669, 10
  %8671 = or i1 %8668, %8670
  br i1 %8671, label %8682, label %8672
8672:
  %8673 = and i32 %8665, 2
  %8674 = icmp eq i32 %8673, 0
  %8675 = select i1 %8674, i64 4, i64 254
  %8676 = and i64 %8675, %8666
  %8677 = icmp eq i64 %8676, 6
  br i1 %8677, label %8678, label %8682
8678:
  br i1 %8601, label %8682, label %8679
8679:
  %8680 = or i64 %8560, 1
  store i64 %8680, ptr %5501, align 8
  %8681 = load i64, ptr %56, align 8
  br label %8682
8682:
  %8683 = phi i64 [ %8568, %8567 ], [ %8574, %8662 ], [ %8574, %8672 ], [ %8574, %8641 ], [ %8574, %8653 ], [ %8574, %8579 ], [ %8574, %8678 ], [ %8574, %8679 ], [ %8574, %8569 ], [ %8574, %8656 ]
  %8684 = phi i64 [ %8565, %8567 ], [ %8565, %8662 ], [ %8565, %8672 ], [ %8565, %8641 ], [ %8565, %8653 ], [ %8565, %8579 ], [ %8565, %8678 ], [ %8681, %8679 ], [ %8565, %8569 ], [ %8565, %8656 ]
  %8685 = phi i64 [ %8560, %8567 ], [ %8560, %8662 ], [ %8560, %8672 ], [ %8560, %8641 ], [ %8560, %8653 ], [ %8560, %8579 ], [ %8560, %8678 ], [ %8680, %8679 ], [ %8560, %8569 ], [ %8560, %8656 ]
  %8686 = phi i1 [ false, %8567 ], [ true, %8662 ], [ true, %8672 ], [ true, %8641 ], [ true, %8653 ], [ true, %8579 ], [ true, %8678 ], [ true, %8679 ], [ false, %8569 ], [ true, %8656 ]
  %8687 = add nsw i64 %8684, %8566
  %8688 = inttoptr i64 %8687 to ptr
  %8689 = load i32, ptr %8688, align 4
  %8690 = lshr i32 %8689, 1
  %8691 = zext nneg i32 %8690 to i64
  %8692 = add nsw i64 %8684, %8683
  %8693 = inttoptr i64 %8692 to ptr
  %8694 = load i32, ptr %8693, align 4
  %8695 = lshr i32 %8694, 1
  %8696 = icmp eq i32 %8690, %8695
  br i1 %8696, label %8700, label %8697
8697:
  %8698 = zext nneg i32 %8695 to i64
  %8699 = sub nsw i64 %8691, %8698
  br label %8791
8700:
  br i1 %8686, label %8701, label %8709
8701:
  %8702 = add i64 %8687, 4
  %8703 = inttoptr i64 %8702 to ptr
  %8704 = load i32, ptr %8703, align 4
  %8705 = add i64 %8692, 4
  %8706 = inttoptr i64 %8705 to ptr
  %8707 = load i32, ptr %8706, align 4
  %8708 = icmp eq i32 %8704, %8707
  br i1 %8708, label %8790, label %8723
8709:
  %8710 = add nsw i64 %8687, 8
  %8711 = add nsw i64 %8692, 8
  br label %8768
8712:
  %8713 = sub nsw i64 %8475, %8474
  br label %8791
8714:
  %8715 = shl i64 %8788, 2
  %8716 = add i64 %8715, %8710
  %8717 = inttoptr i64 %8716 to ptr
  %8718 = load i32, ptr %8717, align 4
  %8719 = add i64 %8715, %8711
  %8720 = inttoptr i64 %8719 to ptr
  %8721 = load i32, ptr %8720, align 4
  %8722 = icmp eq i32 %8718, %8721
  br i1 %8722, label %8790, label %8723
8723:
  %8724 = phi i32 [ %8721, %8714 ], [ %8707, %8701 ]
  %8725 = phi i32 [ %8718, %8714 ], [ %8704, %8701 ]
  %8726 = zext i32 %8725 to i64
  %8727 = zext i32 %8724 to i64
  br label %8472
8728:
  %8729 = icmp samesign ult i64 %8504, 7
  br i1 %8729, label %8730, label %8733
8730:
  %8731 = getelementptr inbounds nuw i64, ptr @1, i64 %8504
  %8732 = load i64, ptr %8731, align 8
  br label %8733
8733:
  %8734 = phi i64 [ %8732, %8730 ], [ 2, %8523 ], [ 0, %8728 ]
  %8735 = icmp eq i64 %8524, %8734
  br i1 %8735, label %8534, label %8526
8736:
  %8737 = icmp samesign ult i64 %8504, 7
  br i1 %8737, label %8738, label %8741
8738:
  %8739 = getelementptr inbounds nuw i64, ptr @0, i64 %8504
  %8740 = load i64, ptr %8739, align 8
  br label %8741
8741:
  %8742 = phi i64 [ %8740, %8738 ], [ -2, %8532 ], [ 0, %8736 ]
  %8743 = add nsw i64 %8742, %8533
  br label %8791
8744:
  %8745 = shl i64 %8474, 32
  %8746 = ashr i64 %8745, 33
  br label %8765
8747:
  %8748 = ashr i64 %8474, 32
  %8749 = icmp eq i64 %8748, 0
  br i1 %8749, label %8750, label %8765
8750:
  %8751 = load i64, ptr %56, align 8
  %8752 = add i64 %8751, 200
  %8753 = inttoptr i64 %8752 to ptr
  %8754 = load i64, ptr %8753, align 8
  %8755 = lshr i64 %8474, 8
  %8756 = xor i64 %8755, -1
  %8757 = shl nsw i64 %8756, 3
  %8758 = add i64 %8754, %8757
  %8759 = inttoptr i64 %8758 to ptr
  %8760 = load i64, ptr %8759, align 8
  %8761 = add nsw i64 %8760, 40
  %8762 = inttoptr i64 %8761 to ptr
  %8763 = load i32, ptr %8762, align 4
  %8764 = sext i32 %8763 to i64
  br label %8765
8765:
  %8766 = phi i64 [ %8746, %8744 ], [ %8764, %8750 ], [ %8748, %8747 ]
  %8767 = sub nsw i64 %8558, %8766
  br label %8791
8768:
  %8769 = phi i64 [ 0, %8709 ], [ %8785, %8784 ]
  %8770 = shl nsw i64 %8769, 2
  %8771 = add nsw i64 %8770, %8710
  %8772 = add nsw i64 %8770, %8711
  %8773 = inttoptr i64 %8771 to ptr
  %8774 = load <8 x i32>, ptr %8773, align 4
  %8775 = inttoptr i64 %8772 to ptr
  %8776 = load <8 x i32>, ptr %8775, align 4
  %8777 = icmp ne <8 x i32> %8774, %8776
  %8778 = bitcast <8 x i1> %8777 to i8
  %8779 = icmp eq i8 %8778, 0
  br i1 %8779, label %8784, label %8780
8780:
  %8781 = tail call i8 @llvm.cttz.i8(i8 %8778, i1 true)
  %8782 = zext nneg i8 %8781 to i64
  %8783 = or disjoint i64 %8769, %8782
  br label %8787
8784:
  %8785 = add nuw nsw i64 %8769, 8
  %8786 = icmp samesign ult i64 %8785, %8691
  br i1 %8786, label %8768, label %8787
8787:
  %8788 = phi i64 [ %8783, %8780 ], [ %8785, %8784 ]
  %8789 = icmp slt i64 %8788, %8691
  br i1 %8789, label %8714, label %8712
8790:
  store i64 %8470, ptr %5501, align 8
  br label %8795
8791:
  %8792 = phi i64 [ %8484, %8479 ], [ %8743, %8741 ], [ %8767, %8765 ], [ %8562, %8561 ], [ %8699, %8697 ], [ %8713, %8712 ]
  store i64 %8470, ptr %5501, align 8
  %8793 = icmp slt i64 %8792, 0
  br i1 %8793, label %8794, label %8795
8794:
  br label %8795
8795:
  %8796 = phi i64 [ 0, %8794 ], [ %9342, %8791 ], [ %9342, %8790 ]
  %8797 = phi i64 [ %9362, %8794 ], [ %9341, %8791 ], [ %9341, %8790 ]
  %8798 = shl i64 %8796, 2
  %8799 = add i64 %8798, %8280
  %8800 = inttoptr i64 %8799 to ptr
  store i32 %9348, ptr %8800, align 4
  %8801 = icmp eq i64 %9362, %8797
  %8802 = zext i1 %8801 to i64
  %8803 = add nsw i64 %8796, %8802
  %8804 = icmp eq i64 %9344, %9335
  br i1 %8804, label %8292, label %9340
8805:
  %8806 = phi i64 [ 1, %9334 ], [ %8293, %8292 ]
  %8807 = load i64, ptr %56, align 8
  br label %8808
8808:
  %8809 = phi i64 [ %9311, %9308 ], [ %8807, %8805 ]
  %8810 = phi i64 [ %8287, %9308 ], [ %8806, %8805 ]
  %8811 = inttoptr i64 %8280 to ptr
  %8812 = load i32, ptr %8811, align 4
  %8813 = zext i32 %8812 to i64
  store i64 0, ptr %16, align 8
  %8814 = add i64 %8809, 376
  %8815 = inttoptr i64 %8814 to ptr
  %8816 = load i64, ptr %8815, align 8
  %8817 = icmp eq i64 %8816, %8813
  br i1 %8817, label %9364, label %8818
8818:
  %8819 = xor i64 %8813, -2960836687051489901
  %8820 = zext i64 %8819 to i128
  %8821 = mul nuw i128 %8820, %5529
  %8822 = lshr i128 %8821, 64
  %8823 = xor i128 %8822, %8821
  %8824 = trunc i128 %8823 to i64
  %8825 = and i64 %8824, 262128
  %8826 = add nsw i64 %5499, %8825
  %8827 = inttoptr i64 %8826 to ptr
  %8828 = load i64, ptr %8827, align 8
  %8829 = shl nuw i64 %8813, 32
  %8830 = or disjoint i64 %8829, %5525
  %8831 = icmp eq i64 %8828, %8830
  br i1 %8831, label %8832, label %8837
8832:
  %8833 = add i64 %8826, 8
  %8834 = inttoptr i64 %8833 to ptr
  %8835 = load i64, ptr %8834, align 8
  %8836 = icmp eq i64 %8835, 0
  br i1 %8836, label %8837, label %9364
8837:
  call fastcc void @6(ptr %16, i64 %1, i64 %5525, i64 %8813)
  %8838 = load i64, ptr %16, align 8
  br label %9364
8839:
  %8840 = add i64 %8270, 8
  %8841 = inttoptr i64 %8840 to ptr
  %8842 = load i64, ptr %8841, align 8
  br label %9304
8843:
  store i64 0, ptr %19, align 8
  %8844 = load i64, ptr %62, align 8
  %8845 = lshr i32 %8219, 1
  %8846 = icmp eq i32 %8845, 0
  br i1 %8846, label %9199, label %8847
8847:
  %8848 = zext nneg i32 %8845 to i64
  %8849 = add nuw nsw i64 %8216, 8
  %8850 = and i64 %8260, 3
  %8851 = icmp eq i64 %8850, 0
  %8852 = and i32 %8259, 1
  %8853 = icmp ne i32 %8852, 0
  %8854 = and i64 %8260, 254
  %8855 = icmp samesign ult i64 %8854, 14
  %8856 = select i1 %8853, i1 true, i1 %8855
  %8857 = insertelement <8 x i32> poison, i32 %8259, i64 0
  %8858 = shufflevector <8 x i32> %8857, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %9213
8859:
  %8860 = load i64, ptr %5501, align 8
  %8861 = icmp eq i64 %9294, %9214
  br i1 %8861, label %9180, label %8862
8862:
  %8863 = phi i64 [ %9075, %9113 ], [ %8860, %8859 ]
  %8864 = phi i64 [ %9117, %9113 ], [ %9214, %8859 ]
  %8865 = phi i64 [ %9116, %9113 ], [ %9294, %8859 ]
  %8866 = and i64 %8864, 1
  %8867 = and i64 %8866, %8865
  %8868 = icmp eq i64 %8867, 0
  br i1 %8868, label %8875, label %8869
8869:
  %8870 = shl i64 %8865, 32
  %8871 = ashr i64 %8870, 33
  %8872 = shl i64 %8864, 32
  %8873 = ashr i64 %8872, 33
  %8874 = sub nsw i64 %8871, %8873
  br label %9181
8875:
  %8876 = and i64 %8865, 1
  %8877 = icmp ne i64 %8876, 0
  %8878 = and i64 %8865, 255
  %8879 = icmp eq i64 %8878, 10
  %8880 = or i1 %8877, %8879
  %8881 = and i64 %8865, 2
  %8882 = icmp eq i64 %8881, 0
  %8883 = select i1 %8882, i64 4, i64 255
  %8884 = and i64 %8883, %8865
  %8885 = select i1 %8880, i64 1, i64 %8884
  %8886 = icmp ne i64 %8866, 0
  %8887 = and i64 %8864, 255
  %8888 = icmp eq i64 %8887, 10
  %8889 = or i1 %8886, %8888
  %8890 = and i64 %8864, 2
  %8891 = icmp eq i64 %8890, 0
  %8892 = select i1 %8891, i64 4, i64 255
  %8893 = and i64 %8892, %8864
  %8894 = select i1 %8889, i64 1, i64 %8893
  %8895 = icmp ne i64 %8885, %8894
  %8896 = icmp eq i64 %8885, 1
  %8897 = or i1 %8895, %8896
  br i1 %8897, label %8898, label %8949
8898:
  %8899 = icmp eq i64 %8885, %8894
  %8900 = icmp eq i64 %8885, 14
  %8901 = or i1 %8899, %8900
  %8902 = icmp eq i64 %8894, 14
  %8903 = or i1 %8902, %8901
  br i1 %8903, label %8906, label %8904
8904:
  %8905 = or i64 %8863, 1
  store i64 %8905, ptr %5501, align 8
  br label %8906
8906:
  %8907 = phi i64 [ %8863, %8898 ], [ %8905, %8904 ]
  br i1 %8896, label %8913, label %8908
8908:
  %8909 = icmp samesign ult i64 %8885, 7
  br i1 %8909, label %8910, label %8913
8910:
  %8911 = getelementptr inbounds nuw i64, ptr @1, i64 %8885
  %8912 = load i64, ptr %8911, align 8
  br label %8913
8913:
  %8914 = phi i64 [ %8912, %8910 ], [ 2, %8906 ], [ 0, %8908 ]
  %8915 = icmp eq i64 %8894, 1
  br i1 %8915, label %9123, label %9118
8916:
  br i1 %8896, label %8922, label %8917
8917:
  %8918 = icmp samesign ult i64 %8885, 7
  br i1 %8918, label %8919, label %8922
8919:
  %8920 = getelementptr inbounds nuw i64, ptr @1, i64 %8885
  %8921 = load i64, ptr %8920, align 8
  br label %8922
8922:
  %8923 = phi i64 [ %8921, %8919 ], [ 2, %8916 ], [ 0, %8917 ]
  br i1 %8915, label %9131, label %9126
8924:
  br i1 %8896, label %8946, label %8949
8925:
  %8926 = shl i64 %8865, 32
  %8927 = ashr i64 %8926, 33
  br label %8947
8928:
  %8929 = ashr i64 %8865, 32
  %8930 = icmp eq i64 %8929, 0
  br i1 %8930, label %8931, label %8947
8931:
  %8932 = load i64, ptr %56, align 8
  %8933 = add i64 %8932, 200
  %8934 = inttoptr i64 %8933 to ptr
  %8935 = load i64, ptr %8934, align 8
  %8936 = lshr i64 %8865, 8
  %8937 = xor i64 %8936, -1
  %8938 = shl nsw i64 %8937, 3
  %8939 = add i64 %8935, %8938
  %8940 = inttoptr i64 %8939 to ptr
  %8941 = load i64, ptr %8940, align 8
  %8942 = add nsw i64 %8941, 40
  %8943 = inttoptr i64 %8942 to ptr
  %8944 = load i32, ptr %8943, align 4
  %8945 = sext i32 %8944 to i64
  br label %8947
8946:
  br i1 %8877, label %8925, label %8928
8947:
  %8948 = phi i64 [ %8927, %8925 ], [ %8945, %8931 ], [ %8929, %8928 ]
  br i1 %8886, label %9134, label %9137
8949:
  %8950 = phi i64 [ %8907, %8924 ], [ %8863, %8875 ]
  br i1 %8882, label %8953, label %8951
8951:
  %8952 = sub nsw i64 %8865, %8864
  br label %9181
8953:
  %8954 = icmp eq i64 %8885, 4
  %8955 = load i64, ptr %56, align 8
  %8956 = shl nsw i64 %8865, 1
  br i1 %8954, label %8959, label %8957
8957:
  %8958 = shl nsw i64 %8864, 1
  br label %9072
8959:
  %8960 = add i64 %8955, 4
  %8961 = add i64 %8960, %8956
  %8962 = inttoptr i64 %8961 to ptr
  %8963 = load i32, ptr %8962, align 4
  %8964 = shl nsw i64 %8864, 1
  %8965 = add i64 %8960, %8964
  %8966 = inttoptr i64 %8965 to ptr
  %8967 = load i32, ptr %8966, align 4
  %8968 = icmp eq i32 %8963, %8967
  br i1 %8968, label %9072, label %8969
8969:
  %8970 = add nsw i64 %8955, %8956
  %8971 = add i64 %8970, 4
  %8972 = inttoptr i64 %8971 to ptr
  %8973 = load i32, ptr %8972, align 4
  %8974 = zext i32 %8973 to i64
  %8975 = shl nuw nsw i64 %8974, 1
  %8976 = add nsw i64 %8975, %8955
  %8977 = add i64 %8976, 4
  %8978 = inttoptr i64 %8977 to ptr
  %8979 = load i32, ptr %8978, align 4
  %8980 = add nsw i64 %8955, %8964
  %8981 = add i64 %8980, 4
  %8982 = inttoptr i64 %8981 to ptr
  %8983 = load i32, ptr %8982, align 4
  %8984 = zext i32 %8983 to i64
  %8985 = shl nuw nsw i64 %8984, 1
  %8986 = add nsw i64 %8985, %8955
  %8987 = add i64 %8986, 4
  %8988 = inttoptr i64 %8987 to ptr
  %8989 = load i32, ptr %8988, align 4
  %8990 = icmp eq i32 %8989, 6
  %8991 = icmp eq i32 %8979, 6
  %8992 = and i1 %8991, %8990
  br i1 %8992, label %9072, label %8993
8993:
  %8994 = inttoptr i64 %8986 to ptr
  %8995 = load i32, ptr %8994, align 4
  %8996 = icmp ult i32 %8995, 2
  br i1 %8996, label %9031, label %8997
8997:
  %8998 = and i64 %8865, 5
  %8999 = icmp eq i64 %8998, 4
  br i1 %8999, label %9000, label %9014
9000:
  %9001 = inttoptr i64 %8970 to ptr
  %9002 = load i32, ptr %9001, align 4
  %9003 = and i32 %9002, 1
  %9004 = icmp eq i32 %9003, 0
  br i1 %9004, label %9014, label %9005
9005:
  %9006 = xor i32 %9002, %8995
  %9007 = icmp ult i32 %9006, 2
  br i1 %9007, label %9008, label %9031
9008:
  %9009 = add nsw i64 %8986, 8
  %9010 = inttoptr i64 %9009 to ptr
  %9011 = load i32, ptr %9010, align 4
  %9012 = and i32 %9011, 1
  %9013 = icmp eq i32 %9012, 0
  br i1 %9013, label %9069, label %9031
9014:
  %9015 = add nsw i64 %8976, 8
  %9016 = inttoptr i64 %9015 to ptr
  %9017 = load i32, ptr %9016, align 4
  %9018 = zext i32 %9017 to i64
  %9019 = and i32 %9017, 1
  %9020 = icmp ne i32 %9019, 0
  %9021 = and i64 %9018, 255
  %9022 = icmp eq i64 %9021, 10
  %9023 = or i1 %9020, %9022
  br i1 %9023, label %9031, label %9024
9024:
  %9025 = and i32 %9017, 2
  %9026 = icmp eq i32 %9025, 0
  %9027 = select i1 %9026, i64 4, i64 254
  %9028 = and i64 %9027, %9018
  %9029 = icmp ne i64 %9028, 6
  %9030 = or i1 %9029, %8990
  br i1 %9030, label %9031, label %9069
9031:
  %9032 = inttoptr i64 %8976 to ptr
  %9033 = load i32, ptr %9032, align 4
  %9034 = icmp ult i32 %9033, 2
  br i1 %9034, label %9072, label %9035
9035:
  %9036 = and i64 %8864, 7
  %9037 = icmp eq i64 %9036, 4
  br i1 %9037, label %9038, label %9052
9038:
  %9039 = inttoptr i64 %8980 to ptr
  %9040 = load i32, ptr %9039, align 4
  %9041 = and i32 %9040, 1
  %9042 = icmp eq i32 %9041, 0
  br i1 %9042, label %9052, label %9043
9043:
  %9044 = xor i32 %9040, %9033
  %9045 = icmp ult i32 %9044, 2
  br i1 %9045, label %9046, label %9072
9046:
  %9047 = add nsw i64 %8976, 8
  %9048 = inttoptr i64 %9047 to ptr
  %9049 = load i32, ptr %9048, align 4
  %9050 = and i32 %9049, 1
  %9051 = icmp eq i32 %9050, 0
  br i1 %9051, label %9069, label %9072
9052:
  %9053 = add nsw i64 %8986, 8
  %9054 = inttoptr i64 %9053 to ptr
  %9055 = load i32, ptr %9054, align 4
  %9056 = zext i32 %9055 to i64
  %9057 = and i32 %9055, 1
  %9058 = icmp ne i32 %9057, 0
  %9059 = and i64 %9056, 255
  %9060 = icmp eq i64 %9059, 10
  %9061 = or i1 %9058, %9060
  br i1 %9061, label %9072, label %9062
9062:
  %9063 = and i32 %9055, 2
  %9064 = icmp eq i32 %9063, 0
  %9065 = select i1 %9064, i64 4, i64 254
  %9066 = and i64 %9065, %9056
  %9067 = icmp eq i64 %9066, 6
  br i1 %9067, label %9068, label %9072
9068:
  br i1 %8991, label %9072, label %9069
9069:
  %9070 = or i64 %8950, 1
  store i64 %9070, ptr %5501, align 8
  %9071 = load i64, ptr %56, align 8
  br label %9072
9072:
  %9073 = phi i64 [ %8958, %8957 ], [ %8964, %9052 ], [ %8964, %9062 ], [ %8964, %9031 ], [ %8964, %9043 ], [ %8964, %8969 ], [ %8964, %9068 ], [ %8964, %9069 ], [ %8964, %8959 ], [ %8964, %9046 ]
  %9074 = phi i64 [ %8955, %8957 ], [ %8955, %9052 ], [ %8955, %9062 ], [ %8955, %9031 ], [ %8955, %9043 ], [ %8955, %8969 ], [ %8955, %9068 ], [ %9071, %9069 ], [ %8955, %8959 ], [ %8955, %9046 ]
  %9075 = phi i64 [ %8950, %8957 ], [ %8950, %9052 ], [ %8950, %9062 ], [ %8950, %9031 ], [ %8950, %9043 ], [ %8950, %8969 ], [ %8950, %9068 ], [ %9070, %9069 ], [ %8950, %8959 ], [ %8950, %9046 ]
  %9076 = phi i1 [ false, %8957 ], [ true, %9052 ], [ true, %9062 ], [ true, %9031 ], [ true, %9043 ], [ true, %8969 ], [ true, %9068 ], [ true, %9069 ], [ false, %8959 ], [ true, %9046 ]
  %9077 = add nsw i64 %9074, %8956
  %9078 = inttoptr i64 %9077 to ptr
  %9079 = load i32, ptr %9078, align 4
  %9080 = lshr i32 %9079, 1
  %9081 = zext nneg i32 %9080 to i64
  %9082 = add nsw i64 %9074, %9073
  %9083 = inttoptr i64 %9082 to ptr
  %9084 = load i32, ptr %9083, align 4
  %9085 = lshr i32 %9084, 1
  %9086 = icmp eq i32 %9080, %9085
  br i1 %9086, label %9090, label %9087
9087:
  %9088 = zext nneg i32 %9085 to i64
  %9089 = sub nsw i64 %9081, %9088
  br label %9181
9090:
  br i1 %9076, label %9091, label %9099
9091:
  %9092 = add i64 %9077, 4
  %9093 = inttoptr i64 %9092 to ptr
  %9094 = load i32, ptr %9093, align 4
  %9095 = add i64 %9082, 4
  %9096 = inttoptr i64 %9095 to ptr
  %9097 = load i32, ptr %9096, align 4
  %9098 = icmp eq i32 %9094, %9097
  br i1 %9098, label %9180, label %9113
9099:
  %9100 = add nsw i64 %9077, 8
  %9101 = add nsw i64 %9082, 8
  br label %9158
9102:
  %9103 = sub nsw i64 %8865, %8864
  br label %9181
9104:
  %9105 = shl i64 %9178, 2
  %9106 = add i64 %9105, %9100
  %9107 = inttoptr i64 %9106 to ptr
  %9108 = load i32, ptr %9107, align 4
  %9109 = add i64 %9105, %9101
  %9110 = inttoptr i64 %9109 to ptr
  %9111 = load i32, ptr %9110, align 4
  %9112 = icmp eq i32 %9108, %9111
  br i1 %9112, label %9180, label %9113
9113:
  %9114 = phi i32 [ %9111, %9104 ], [ %9097, %9091 ]
  %9115 = phi i32 [ %9108, %9104 ], [ %9094, %9091 ]
  %9116 = zext i32 %9115 to i64
  %9117 = zext i32 %9114 to i64
  br label %8862
9118:
  %9119 = icmp samesign ult i64 %8894, 7
  br i1 %9119, label %9120, label %9123
9120:
  %9121 = getelementptr inbounds nuw i64, ptr @1, i64 %8894
  %9122 = load i64, ptr %9121, align 8
  br label %9123
9123:
  %9124 = phi i64 [ %9122, %9120 ], [ 2, %8913 ], [ 0, %9118 ]
  %9125 = icmp eq i64 %8914, %9124
  br i1 %9125, label %8924, label %8916
9126:
  %9127 = icmp samesign ult i64 %8894, 7
  br i1 %9127, label %9128, label %9131
9128:
  %9129 = getelementptr inbounds nuw i64, ptr @0, i64 %8894
  %9130 = load i64, ptr %9129, align 8
  br label %9131
9131:
  %9132 = phi i64 [ %9130, %9128 ], [ -2, %8922 ], [ 0, %9126 ]
  %9133 = add nsw i64 %9132, %8923
  br label %9181
9134:
  %9135 = shl i64 %8864, 32
  %9136 = ashr i64 %9135, 33
  br label %9155
9137:
  %9138 = ashr i64 %8864, 32
  %9139 = icmp eq i64 %9138, 0
  br i1 %9139, label %9140, label %9155
9140:
  %9141 = load i64, ptr %56, align 8
  %9142 = add i64 %9141, 200
  %9143 = inttoptr i64 %9142 to ptr
  %9144 = load i64, ptr %9143, align 8
  %9145 = lshr i64 %8864, 8
  %9146 = xor i64 %9145, -1
  %9147 = shl nsw i64 %9146, 3
  %9148 = add i64 %9144, %9147
  %9149 = inttoptr i64 %9148 to ptr
  %9150 = load i64, ptr %9149, align 8
  %9151 = add nsw i64 %9150, 40
  %9152 = inttoptr i64 %9151 to ptr
  %9153 = load i32, ptr %9152, align 4
  %9154 = sext i32 %9153 to i64
  br label %9155
9155:
  %9156 = phi i64 [ %9136, %9134 ], [ %9154, %9140 ], [ %9138, %9137 ]
  %9157 = sub nsw i64 %8948, %9156
  br label %9181
9158:
  %9159 = phi i64 [ 0, %9099 ], [ %9175, %9174 ]
  %9160 = shl nsw i64 %9159, 2
  %9161 = add nsw i64 %9160, %9100
  %9162 = add nsw i64 %9160, %9101
  %9163 = inttoptr i64 %9161 to ptr
  %9164 = load <8 x i32>, ptr %9163, align 4
  %9165 = inttoptr i64 %9162 to ptr
  %9166 = load <8 x i32>, ptr %9165, align 4
  %9167 = icmp ne <8 x i32> %9164, %9166
  %9168 = bitcast <8 x i1> %9167 to i8
  %9169 = icmp eq i8 %9168, 0
  br i1 %9169, label %9174, label %9170
9170:
  %9171 = tail call i8 @llvm.cttz.i8(i8 %9168, i1 true)
  %9172 = zext nneg i8 %9171 to i64
  %9173 = or disjoint i64 %9159, %9172
  br label %9177
9174:
  %9175 = add nuw nsw i64 %9159, 8
  %9176 = icmp samesign ult i64 %9175, %9081
  br i1 %9176, label %9158, label %9177
9177:
  %9178 = phi i64 [ %9173, %9170 ], [ %9175, %9174 ]
  %9179 = icmp slt i64 %9178, %9081
  br i1 %9179, label %9104, label %9102
9180:
  store i64 %8860, ptr %5501, align 8
  br label %9185
9181:
  %9182 = phi i64 [ %8874, %8869 ], [ %9133, %9131 ], [ %9157, %9155 ], [ %8952, %8951 ], [ %9089, %9087 ], [ %9103, %9102 ]
  store i64 %8860, ptr %5501, align 8
  %9183 = icmp slt i64 %9182, 0
  br i1 %9183, label %9184, label %9185
9184:
  store i64 %8844, ptr %62, align 8
  br label %9185
9185:
  %9186 = phi i64 [ %9294, %9184 ], [ %9214, %9181 ], [ %9214, %9180 ]
  %9187 = icmp eq i64 %9294, %9186
  br i1 %9187, label %9188, label %9192
9188:
  %9189 = load i64, ptr %62, align 8
  %9190 = inttoptr i64 %9189 to ptr
  store i32 %9222, ptr %9190, align 4
  %9191 = add nsw i64 %9189, 4
  store i64 %9191, ptr %62, align 8
  br label %9192
9192:
  %9193 = icmp eq i64 %9216, %8848
  br i1 %9193, label %9194, label %9213
9194:
  %9195 = load i64, ptr %62, align 8
  %9196 = load i64, ptr %56, align 8
  %9197 = add nsw i64 %9196, %8216
  %9198 = inttoptr i64 %9197 to ptr
  br label %9199
9199:
  %9200 = phi ptr [ %9198, %9194 ], [ %8218, %8843 ]
  %9201 = phi i64 [ %9195, %9194 ], [ %8844, %8843 ]
  %9202 = phi i64 [ %9186, %9194 ], [ 0, %8843 ]
  %9203 = sub nsw i64 %9201, %8844
  %9204 = load i32, ptr %9200, align 4
  %9205 = lshr i32 %9204, 1
  %9206 = zext nneg i32 %9205 to i64
  %9207 = shl nuw nsw i64 %9206, 2
  %9208 = icmp eq i64 %9203, %9207
  br i1 %9208, label %9209, label %9210
9209:
  store i64 %8844, ptr %62, align 8
  br label %9296
9210:
  store i64 0, ptr %19, align 8
  call fastcc void @7(ptr %19, i64 %1, i64 %8844, i64 0)
  %9211 = load i64, ptr %19, align 8
  %9212 = shl i64 %9211, 32
  br label %9296
9213:
  %9214 = phi i64 [ 0, %8847 ], [ %9186, %9192 ]
  %9215 = phi i64 [ 0, %8847 ], [ %9216, %9192 ]
  %9216 = add nuw nsw i64 %9215, 1
  %9217 = load i64, ptr %56, align 8
  %9218 = shl i64 %9215, 2
  %9219 = add nuw nsw i64 %8849, %9218
  %9220 = add i64 %9219, %9217
  %9221 = inttoptr i64 %9220 to ptr
  %9222 = load i32, ptr %9221, align 4
  %9223 = zext i32 %9222 to i64
  store i64 0, ptr %18, align 8
  %9224 = add i64 %9217, 376
  %9225 = inttoptr i64 %9224 to ptr
  %9226 = load i64, ptr %9225, align 8
  %9227 = icmp eq i64 %9226, %9223
  br i1 %9227, label %9293, label %9228
9228:
  br i1 %8851, label %9251, label %9229
9229:
  br i1 %8856, label %9293, label %9230
9230:
  %9231 = shl nuw nsw i64 %9223, 1
  %9232 = add nsw i64 %9217, %9231
  %9233 = add i64 %9232, 4
  %9234 = inttoptr i64 %9233 to ptr
  %9235 = load i32, ptr %9234, align 4
  %9236 = zext i32 %9235 to i64
  %9237 = shl nuw nsw i64 %9236, 1
  %9238 = add nsw i64 %9237, %9217
  %9239 = add nsw i64 %9238, 8
  %9240 = inttoptr i64 %9238 to ptr
  %9241 = load i32, ptr %9240, align 4
  %9242 = lshr i32 %9241, 1
  %9243 = zext nneg i32 %9242 to i64
  br label %9269
9244:
  %9245 = add nsw i64 %9232, 8
  %9246 = shl i64 %9286, 2
  %9247 = add i64 %9245, %9246
  %9248 = inttoptr i64 %9247 to ptr
  %9249 = load i32, ptr %9248, align 4
  %9250 = zext i32 %9249 to i64
  br label %9288
9251:
  %9252 = xor i64 %9223, -2960836687051489901
  %9253 = zext i64 %9252 to i128
  %9254 = mul nuw i128 %9253, %8263
  %9255 = lshr i128 %9254, 64
  %9256 = xor i128 %9255, %9254
  %9257 = trunc i128 %9256 to i64
  %9258 = and i64 %9257, 262128
  %9259 = add nsw i64 %5499, %9258
  %9260 = inttoptr i64 %9259 to ptr
  %9261 = load i64, ptr %9260, align 8
  %9262 = shl nuw i64 %9223, 32
  %9263 = or disjoint i64 %9262, %8260
  %9264 = icmp eq i64 %9261, %9263
  br i1 %9264, label %9265, label %9291
9265:
  %9266 = add i64 %9259, 8
  %9267 = inttoptr i64 %9266 to ptr
  %9268 = load i64, ptr %9267, align 8
  br label %9288
9269:
  %9270 = phi i64 [ 0, %9230 ], [ %9283, %9282 ]
  %9271 = shl nsw i64 %9270, 2
  %9272 = add nsw i64 %9239, %9271
  %9273 = inttoptr i64 %9272 to ptr
  %9274 = load <8 x i32>, ptr %9273, align 4
  %9275 = icmp eq <8 x i32> %9274, %8858
  %9276 = bitcast <8 x i1> %9275 to i8
  %9277 = icmp eq i8 %9276, 0
  br i1 %9277, label %9282, label %9278
9278:
  %9279 = tail call i8 @llvm.cttz.i8(i8 %9276, i1 true)
  %9280 = zext nneg i8 %9279 to i64
  %9281 = or disjoint i64 %9270, %9280
  br label %9285
9282:
  %9283 = add nuw nsw i64 %9270, 8
  %9284 = icmp samesign ult i64 %9283, %9243
  br i1 %9284, label %9269, label %9285
9285:
  %9286 = phi i64 [ %9281, %9278 ], [ %9283, %9282 ]
  %9287 = icmp slt i64 %9286, %9243
  br i1 %9287, label %9244, label %9288
9288:
  %9289 = phi i64 [ %8260, %9285 ], [ %9268, %9265 ], [ %9250, %9244 ]
  %9290 = icmp eq i64 %9289, 0
  br i1 %9290, label %9291, label %9293
9291:
  call fastcc void @6(ptr %18, i64 %1, i64 %8260, i64 %9223)
  %9292 = load i64, ptr %18, align 8
  br label %9293
9293:
  %9294 = phi i64 [ %8260, %9213 ], [ %9289, %9288 ], [ %9292, %9291 ], [ %8260, %9229 ]
  %9295 = icmp eq i64 %9215, 0
  br i1 %9295, label %9184, label %8859
9296:
  %9297 = phi i64 [ %9212, %9210 ], [ %8273, %9209 ]
  %9298 = load i64, ptr %5501, align 8
  %9299 = icmp eq i64 %9298, 0
  br i1 %9299, label %9300, label %8192
9300:
  %9301 = or i64 %9297, %9202
  store i64 %8274, ptr %8271, align 8
  %9302 = add i64 %8270, 8
  %9303 = inttoptr i64 %9302 to ptr
  store i64 %9301, ptr %9303, align 8
  br label %9304
9304:
  %9305 = phi i64 [ %9301, %9300 ], [ %8842, %8839 ]
  %9306 = load i64, ptr %5501, align 8
  %9307 = icmp eq i64 %9306, 0
  br i1 %9307, label %8276, label %8192
9308:
  %9309 = shl nuw nsw i64 %8287, 2
  %9310 = add nsw i64 %9309, %8280
  store i64 %9310, ptr %62, align 8
  %9311 = load i64, ptr %56, align 8
  %9312 = add nsw i64 %9311, %8235
  %9313 = inttoptr i64 %9312 to ptr
  %9314 = load i32, ptr %9313, align 4
  %9315 = lshr i32 %9314, 1
  %9316 = icmp eq i32 %9315, 0
  br i1 %9316, label %8808, label %9317
9317:
  %9318 = zext nneg i32 %9315 to i64
  %9319 = add nuw nsw i64 %8279, 8
  %9320 = add i64 %8277, %9319
  %9321 = add nuw nsw i64 %8235, 8
  br label %9334
9322:
  %9323 = phi i64 [ %9325, %9322 ], [ %8290, %8276 ]
  %9324 = phi i64 [ %9326, %9322 ], [ 0, %8276 ]
  %9325 = add nsw i64 %9323, -1
  %9326 = add nuw nsw i64 %9324, 8
  %9327 = shl nsw i64 %9324, 2
  %9328 = add nsw i64 %8288, %9327
  %9329 = add nsw i64 %9327, %8280
  %9330 = inttoptr i64 %9328 to ptr
  %9331 = load <8 x i32>, ptr %9330, align 4
  %9332 = inttoptr i64 %9329 to ptr
  store <8 x i32> %9331, ptr %9332, align 4
  %9333 = icmp samesign ugt i64 %9323, 1
  br i1 %9333, label %9322, label %9308
9334:
  %9335 = phi i64 [ %8287, %9317 ], [ %8293, %8292 ]
  %9336 = phi i64 [ 0, %9317 ], [ %9337, %8292 ]
  %9337 = add nuw nsw i64 %9336, 1
  %9338 = shl i64 %9336, 2
  %9339 = icmp eq i64 %9335, 1
  br i1 %9339, label %8805, label %8295
9340:
  %9341 = phi i64 [ 0, %8297 ], [ %8797, %8795 ]
  %9342 = phi i64 [ 0, %8297 ], [ %8803, %8795 ]
  %9343 = phi i64 [ 0, %8297 ], [ %9344, %8795 ]
  %9344 = add nuw nsw i64 %9343, 1
  %9345 = shl i64 %9343, 2
  %9346 = add i64 %9345, %8280
  %9347 = inttoptr i64 %9346 to ptr
  %9348 = load i32, ptr %9347, align 4
  %9349 = zext i32 %9348 to i64
  %9350 = load i32, ptr %8299, align 4
  %9351 = load i64, ptr %56, align 8
  %9352 = shl nuw nsw i64 %9349, 1
  %9353 = add nsw i64 %9351, %9352
  %9354 = add nsw i64 %9353, 8
  %9355 = inttoptr i64 %9353 to ptr
  %9356 = load i32, ptr %9355, align 4
  %9357 = lshr i32 %9356, 1
  %9358 = zext nneg i32 %9357 to i64
  %9359 = insertelement <8 x i32> poison, i32 %9350, i64 0
  %9360 = shufflevector <8 x i32> %9359, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %8375
9361:
  %9362 = phi i64 [ %8370, %8361 ], [ %8465, %8464 ], [ %8468, %8467 ], [ %8370, %8397 ]
  %9363 = icmp eq i64 %9343, 0
  br i1 %9363, label %8794, label %8469
9364:
  %9365 = phi i64 [ %5525, %8808 ], [ %8835, %8832 ], [ %8838, %8837 ]
  %9366 = shl nsw i64 %8810, 2
  %9367 = add nsw i64 %9366, %8280
  store i64 %9367, ptr %62, align 8
  store i64 0, ptr %20, align 8
  call fastcc void @7(ptr %20, i64 %1, i64 %8280, i64 0)
  %9368 = load i64, ptr %20, align 8
  %9369 = shl i64 %9368, 32
  %9370 = or i64 %9369, %9365
  br label %10800
9371:
  %9372 = and i64 %5525, 3
  %9373 = icmp eq i64 %9372, 0
  br i1 %9373, label %9374, label %10264
9374:
  %9375 = shl nuw nsw i64 %5525, 1
  %9376 = add nsw i64 %9375, %5519
  %9377 = inttoptr i64 %9376 to ptr
  %9378 = load i32, ptr %9377, align 4
  %9379 = icmp ult i32 %9378, 10
  br i1 %9379, label %10264, label %9383
9380:
  %9381 = and i32 %9378, 1
  %9382 = icmp eq i32 %9381, 0
  br i1 %9382, label %9386, label %10264
9383:
  br i1 %8233, label %9380, label %9384
9384:
  %9385 = icmp eq i64 %8232, 0
  br i1 %9385, label %9394, label %9386
9386:
  %9387 = add i64 %9376, 4
  %9388 = inttoptr i64 %9387 to ptr
  %9389 = load i32, ptr %9388, align 4
  %9390 = zext i32 %9389 to i64
  %9391 = shl nuw nsw i64 %9390, 1
  %9392 = add nsw i64 %5519, %9391
  %9393 = inttoptr i64 %9392 to ptr
  br label %9394
9394:
  %9395 = phi ptr [ %9377, %9384 ], [ %9393, %9386 ]
  %9396 = phi i64 [ %9375, %9384 ], [ %9391, %9386 ]
  store i64 0, ptr %15, align 8
  %9397 = load i64, ptr %62, align 8
  %9398 = load i32, ptr %9395, align 4
  %9399 = lshr i32 %9398, 1
  %9400 = icmp eq i32 %9399, 0
  br i1 %9400, label %9772, label %9401
9401:
  %9402 = zext nneg i32 %9399 to i64
  %9403 = add nuw nsw i64 %9396, 8
  %9404 = xor i64 %8210, -2960836687051489901
  %9405 = zext i64 %9404 to i128
  %9406 = shl nuw i64 %8210, 32
  %9407 = add nuw nsw i64 %8216, 8
  br label %9408
9408:
  %9409 = phi i64 [ 0, %9401 ], [ %9770, %9769 ]
  %9410 = phi i64 [ 0, %9401 ], [ %9411, %9769 ]
  %9411 = add nuw nsw i64 %9410, 1
  %9412 = load i64, ptr %56, align 8
  %9413 = shl i64 %9410, 2
  %9414 = add nuw nsw i64 %9403, %9413
  %9415 = add i64 %9414, %9412
  %9416 = inttoptr i64 %9415 to ptr
  %9417 = load i32, ptr %9416, align 4
  %9418 = zext i32 %9417 to i64
  %9419 = xor i64 %9418, -7046029254386353131
  %9420 = zext i64 %9419 to i128
  %9421 = mul nuw i128 %9420, %9405
  %9422 = lshr i128 %9421, 64
  %9423 = xor i128 %9422, %9421
  %9424 = trunc i128 %9423 to i64
  %9425 = and i64 %9424, 524272
  %9426 = add nsw i64 %9425, %5498
  %9427 = inttoptr i64 %9426 to ptr
  %9428 = load i64, ptr %9427, align 8
  %9429 = or disjoint i64 %9406, %9418
  %9430 = icmp eq i64 %9428, %9429
  br i1 %9430, label %9778, label %9782
9431:
  %9432 = load i64, ptr %5501, align 8
  %9433 = icmp eq i64 %10247, %9409
  br i1 %9433, label %9746, label %9434
9434:
  %9435 = phi i64 [ %9644, %9682 ], [ %9432, %9431 ]
  %9436 = phi i64 [ %9686, %9682 ], [ %9409, %9431 ]
  %9437 = phi i64 [ %9685, %9682 ], [ %10247, %9431 ]
  %9438 = and i64 %9436, 1
  %9439 = and i64 %9438, %9437
  %9440 = icmp eq i64 %9439, 0
  br i1 %9440, label %9447, label %9441
9441:
  %9442 = shl nuw i64 %9437, 32
  %9443 = ashr i64 %9442, 33
  %9444 = shl nuw i64 %9436, 32
  %9445 = ashr i64 %9444, 33
  %9446 = sub nsw i64 %9443, %9445
  br label %9747
9447:
  %9448 = and i64 %9437, 1
  %9449 = icmp ne i64 %9448, 0
  %9450 = and i64 %9437, 255
  %9451 = icmp eq i64 %9450, 10
  %9452 = or i1 %9449, %9451
  %9453 = and i64 %9437, 2
  %9454 = icmp eq i64 %9453, 0
  %9455 = select i1 %9454, i64 4, i64 255
  %9456 = and i64 %9455, %9437
  %9457 = select i1 %9452, i64 1, i64 %9456
  %9458 = icmp ne i64 %9438, 0
  %9459 = and i64 %9436, 255
  %9460 = icmp eq i64 %9459, 10
  %9461 = or i1 %9458, %9460
  %9462 = and i64 %9436, 2
  %9463 = icmp eq i64 %9462, 0
  %9464 = select i1 %9463, i64 4, i64 255
  %9465 = and i64 %9464, %9436
  %9466 = select i1 %9461, i64 1, i64 %9465
  %9467 = icmp ne i64 %9457, %9466
  %9468 = icmp eq i64 %9457, 1
  %9469 = or i1 %9467, %9468
  br i1 %9469, label %9470, label %9518
9470:
  %9471 = icmp eq i64 %9457, %9466
  %9472 = icmp eq i64 %9457, 14
  %9473 = or i1 %9471, %9472
  %9474 = icmp eq i64 %9466, 14
  %9475 = or i1 %9474, %9473
  br i1 %9475, label %9478, label %9476
9476:
  %9477 = or i64 %9435, 1
  store i64 %9477, ptr %5501, align 8
  br label %9478
9478:
  %9479 = phi i64 [ %9435, %9470 ], [ %9477, %9476 ]
  br i1 %9468, label %9485, label %9480
9480:
  %9481 = icmp samesign ult i64 %9457, 7
  br i1 %9481, label %9482, label %9485
9482:
  %9483 = getelementptr inbounds nuw i64, ptr @1, i64 %9457
  %9484 = load i64, ptr %9483, align 8
  br label %9485
9485:
  %9486 = phi i64 [ %9484, %9482 ], [ 2, %9478 ], [ 0, %9480 ]
  %9487 = icmp eq i64 %9466, 1
  br i1 %9487, label %9692, label %9687
9488:
  br i1 %9468, label %9494, label %9489
9489:
  %9490 = icmp samesign ult i64 %9457, 7
  br i1 %9490, label %9491, label %9494
9491:
  %9492 = getelementptr inbounds nuw i64, ptr @1, i64 %9457
  %9493 = load i64, ptr %9492, align 8
  br label %9494
9494:
  %9495 = phi i64 [ %9493, %9491 ], [ 2, %9488 ], [ 0, %9489 ]
  br i1 %9487, label %9700, label %9695
9496:
  br i1 %9468, label %9515, label %9518
9497:
  %9498 = shl nuw i64 %9437, 32
  %9499 = ashr i64 %9498, 33
  br label %9516
9500:
  %9501 = load i64, ptr %56, align 8
  %9502 = add i64 %9501, 200
  %9503 = inttoptr i64 %9502 to ptr
  %9504 = load i64, ptr %9503, align 8
  %9505 = lshr i64 %9437, 8
  %9506 = xor i64 %9505, -1
  %9507 = shl nsw i64 %9506, 3
  %9508 = add i64 %9504, %9507
  %9509 = inttoptr i64 %9508 to ptr
  %9510 = load i64, ptr %9509, align 8
  %9511 = add nsw i64 %9510, 40
  %9512 = inttoptr i64 %9511 to ptr
  %9513 = load i32, ptr %9512, align 4
  %9514 = sext i32 %9513 to i64
  br label %9516
9515:
  br i1 %9449, label %9497, label %9500
9516:
  %9517 = phi i64 [ %9499, %9497 ], [ %9514, %9500 ]
  br i1 %9458, label %9703, label %9706
9518:
  %9519 = phi i64 [ %9479, %9496 ], [ %9435, %9447 ]
  br i1 %9454, label %9522, label %9520
9520:
  %9521 = sub nsw i64 %9437, %9436
  br label %9747
9522:
  %9523 = icmp eq i64 %9457, 4
  %9524 = load i64, ptr %56, align 8
  %9525 = shl nuw nsw i64 %9437, 1
  br i1 %9523, label %9528, label %9526
9526:
  %9527 = shl nuw nsw i64 %9436, 1
  br label %9641
9528:
  %9529 = add i64 %9524, 4
  %9530 = add i64 %9529, %9525
  %9531 = inttoptr i64 %9530 to ptr
  %9532 = load i32, ptr %9531, align 4
  %9533 = shl nuw nsw i64 %9436, 1
  %9534 = add i64 %9529, %9533
  %9535 = inttoptr i64 %9534 to ptr
  %9536 = load i32, ptr %9535, align 4
  %9537 = icmp eq i32 %9532, %9536
  br i1 %9537, label %9641, label %9538
9538:
  %9539 = add nsw i64 %9524, %9525
  %9540 = add i64 %9539, 4
  %9541 = inttoptr i64 %9540 to ptr
  %9542 = load i32, ptr %9541, align 4
  %9543 = zext i32 %9542 to i64
  %9544 = shl nuw nsw i64 %9543, 1
  %9545 = add nsw i64 %9544, %9524
  %9546 = add i64 %9545, 4
  %9547 = inttoptr i64 %9546 to ptr
  %9548 = load i32, ptr %9547, align 4
  %9549 = add nsw i64 %9524, %9533
  %9550 = add i64 %9549, 4
  %9551 = inttoptr i64 %9550 to ptr
  %9552 = load i32, ptr %9551, align 4
  %9553 = zext i32 %9552 to i64
  %9554 = shl nuw nsw i64 %9553, 1
  %9555 = add nsw i64 %9554, %9524
  %9556 = add i64 %9555, 4
  %9557 = inttoptr i64 %9556 to ptr
  %9558 = load i32, ptr %9557, align 4
  %9559 = icmp eq i32 %9558, 6
  %9560 = icmp eq i32 %9548, 6
  %9561 = and i1 %9560, %9559
  br i1 %9561, label %9641, label %9562
9562:
  %9563 = inttoptr i64 %9555 to ptr
  %9564 = load i32, ptr %9563, align 4
  %9565 = icmp ult i32 %9564, 2
  br i1 %9565, label %9600, label %9566
9566:
  %9567 = and i64 %9437, 5
  %9568 = icmp eq i64 %9567, 4
  br i1 %9568, label %9569, label %9583
9569:
  %9570 = inttoptr i64 %9539 to ptr
  %9571 = load i32, ptr %9570, align 4
  %9572 = and i32 %9571, 1
  %9573 = icmp eq i32 %9572, 0
  br i1 %9573, label %9583, label %9574
9574:
  %9575 = xor i32 %9571, %9564
  %9576 = icmp ult i32 %9575, 2
  br i1 %9576, label %9577, label %9600
9577:
  %9578 = add nsw i64 %9555, 8
  %9579 = inttoptr i64 %9578 to ptr
  %9580 = load i32, ptr %9579, align 4
  %9581 = and i32 %9580, 1
  %9582 = icmp eq i32 %9581, 0
  br i1 %9582, label %9638, label %9600
9583:
  %9584 = add nsw i64 %9545, 8
  %9585 = inttoptr i64 %9584 to ptr
  %9586 = load i32, ptr %9585, align 4
  %9587 = zext i32 %9586 to i64
  %9588 = and i32 %9586, 1
  %9589 = icmp ne i32 %9588, 0
  %9590 = and i64 %9587, 255
  %9591 = icmp eq i64 %9590, 10
  %9592 = or i1 %9589, %9591
  br i1 %9592, label %9600, label %9593
9593:
  %9594 = and i32 %9586, 2
  %9595 = icmp eq i32 %9594, 0
  %9596 = select i1 %9595, i64 4, i64 254
  %9597 = and i64 %9596, %9587
  %9598 = icmp ne i64 %9597, 6
  %9599 = or i1 %9598, %9559
  br i1 %9599, label %9600, label %9638
9600:
  %9601 = inttoptr i64 %9545 to ptr
  %9602 = load i32, ptr %9601, align 4
  %9603 = icmp ult i32 %9602, 2
  br i1 %9603, label %9641, label %9604
9604:
  %9605 = and i64 %9436, 7
  %9606 = icmp eq i64 %9605, 4
  br i1 %9606, label %9607, label %9621
9607:
  %9608 = inttoptr i64 %9549 to ptr
  %9609 = load i32, ptr %9608, align 4
  %9610 = and i32 %9609, 1
  %9611 = icmp eq i32 %9610, 0
  br i1 %9611, label %9621, label %9612
9612:
  %9613 = xor i32 %9609, %9602
  %9614 = icmp ult i32 %9613, 2
  br i1 %9614, label %9615, label %9641
9615:
  %9616 = add nsw i64 %9545, 8
  %9617 = inttoptr i64 %9616 to ptr
  %9618 = load i32, ptr %9617, align 4
  %9619 = and i32 %9618, 1
  %9620 = icmp eq i32 %9619, 0
  br i1 %9620, label %9638, label %9641
9621:
  %9622 = add nsw i64 %9555, 8
  %9623 = inttoptr i64 %9622 to ptr
  %9624 = load i32, ptr %9623, align 4
  %9625 = zext i32 %9624 to i64
  %9626 = and i32 %9624, 1
  %9627 = icmp ne i32 %9626, 0
  %9628 = and i64 %9625, 255
  %9629 = icmp eq i64 %9628, 10
  %9630 = or i1 %9627, %9629
  br i1 %9630, label %9641, label %9631
9631:
  %9632 = and i32 %9624, 2
  %9633 = icmp eq i32 %9632, 0
  %9634 = select i1 %9633, i64 4, i64 254
  %9635 = and i64 %9634, %9625
  %9636 = icmp eq i64 %9635, 6
  br i1 %9636, label %9637, label %9641
9637:
  br i1 %9560, label %9641, label %9638
9638:
  %9639 = or i64 %9519, 1
  store i64 %9639, ptr %5501, align 8
  %9640 = load i64, ptr %56, align 8
  br label %9641
9641:
  %9642 = phi i64 [ %9527, %9526 ], [ %9533, %9621 ], [ %9533, %9631 ], [ %9533, %9600 ], [ %9533, %9612 ], [ %9533, %9538 ], [ %9533, %9637 ], [ %9533, %9638 ], [ %9533, %9528 ], [ %9533, %9615 ]
  %9643 = phi i64 [ %9524, %9526 ], [ %9524, %9621 ], [ %9524, %9631 ], [ %9524, %9600 ], [ %9524, %9612 ], [ %9524, %9538 ], [ %9524, %9637 ], [ %9640, %9638 ], [ %9524, %9528 ], [ %9524, %9615 ]
  %9644 = phi i64 [ %9519, %9526 ], [ %9519, %9621 ], [ %9519, %9631 ], [ %9519, %9600 ], [ %9519, %9612 ], [ %9519, %9538 ], [ %9519, %9637 ], [ %9639, %9638 ], [ %9519, %9528 ], [ %9519, %9615 ]
  %9645 = phi i1 [ false, %9526 ], [ true, %9621 ], [ true, %9631 ], [ true, %9600 ], [ true, %9612 ], [ true, %9538 ], [ true, %9637 ], [ true, %9638 ], [ false, %9528 ], [ true, %9615 ]
  %9646 = add nsw i64 %9643, %9525
  %9647 = inttoptr i64 %9646 to ptr
  %9648 = load i32, ptr %9647, align 4
  %9649 = lshr i32 %9648, 1
  %9650 = zext nneg i32 %9649 to i64
  %9651 = add nsw i64 %9643, %9642
  %9652 = inttoptr i64 %9651 to ptr
  %9653 = load i32, ptr %9652, align 4
  %9654 = lshr i32 %9653, 1
  %9655 = icmp eq i32 %9649, %9654
  br i1 %9655, label %9659, label %9656
9656:
  %9657 = zext nneg i32 %9654 to i64
  %9658 = sub nsw i64 %9650, %9657
  br label %9747
9659:
  br i1 %9645, label %9660, label %9668
9660:
  %9661 = add i64 %9646, 4
  %9662 = inttoptr i64 %9661 to ptr
  %9663 = load i32, ptr %9662, align 4
  %9664 = add i64 %9651, 4
  %9665 = inttoptr i64 %9664 to ptr
  %9666 = load i32, ptr %9665, align 4
  %9667 = icmp eq i32 %9663, %9666
  br i1 %9667, label %9746, label %9682
9668:
  %9669 = add nsw i64 %9646, 8
  %9670 = add nsw i64 %9651, 8
  br label %9724
9671:
  %9672 = sub nsw i64 %9437, %9436
  br label %9747
9673:
  %9674 = shl i64 %9744, 2
  %9675 = add i64 %9674, %9669
  %9676 = inttoptr i64 %9675 to ptr
  %9677 = load i32, ptr %9676, align 4
  %9678 = add i64 %9674, %9670
  %9679 = inttoptr i64 %9678 to ptr
  %9680 = load i32, ptr %9679, align 4
  %9681 = icmp eq i32 %9677, %9680
  br i1 %9681, label %9746, label %9682
9682:
  %9683 = phi i32 [ %9680, %9673 ], [ %9666, %9660 ]
  %9684 = phi i32 [ %9677, %9673 ], [ %9663, %9660 ]
  %9685 = zext i32 %9684 to i64
  %9686 = zext i32 %9683 to i64
  br label %9434
9687:
  %9688 = icmp samesign ult i64 %9466, 7
  br i1 %9688, label %9689, label %9692
9689:
  %9690 = getelementptr inbounds nuw i64, ptr @1, i64 %9466
  %9691 = load i64, ptr %9690, align 8
  br label %9692
9692:
  %9693 = phi i64 [ %9691, %9689 ], [ 2, %9485 ], [ 0, %9687 ]
  %9694 = icmp eq i64 %9486, %9693
  br i1 %9694, label %9496, label %9488
9695:
  %9696 = icmp samesign ult i64 %9466, 7
  br i1 %9696, label %9697, label %9700
9697:
  %9698 = getelementptr inbounds nuw i64, ptr @0, i64 %9466
  %9699 = load i64, ptr %9698, align 8
  br label %9700
9700:
  %9701 = phi i64 [ %9699, %9697 ], [ -2, %9494 ], [ 0, %9695 ]
  %9702 = add nsw i64 %9701, %9495
  br label %9747
9703:
  %9704 = shl nuw i64 %9436, 32
  %9705 = ashr i64 %9704, 33
  br label %9721
9706:
  %9707 = load i64, ptr %56, align 8
  %9708 = add i64 %9707, 200
  %9709 = inttoptr i64 %9708 to ptr
  %9710 = load i64, ptr %9709, align 8
  %9711 = lshr i64 %9436, 8
  %9712 = xor i64 %9711, -1
  %9713 = shl nsw i64 %9712, 3
  %9714 = add i64 %9710, %9713
  %9715 = inttoptr i64 %9714 to ptr
  %9716 = load i64, ptr %9715, align 8
  %9717 = add nsw i64 %9716, 40
  %9718 = inttoptr i64 %9717 to ptr
  %9719 = load i32, ptr %9718, align 4
  %9720 = sext i32 %9719 to i64
  br label %9721
9721:
  %9722 = phi i64 [ %9705, %9703 ], [ %9720, %9706 ]
  %9723 = sub nsw i64 %9517, %9722
  br label %9747
9724:
  %9725 = phi i64 [ 0, %9668 ], [ %9741, %9740 ]
  %9726 = shl nsw i64 %9725, 2
  %9727 = add nsw i64 %9726, %9669
  %9728 = add nsw i64 %9726, %9670
  %9729 = inttoptr i64 %9727 to ptr
  %9730 = load <8 x i32>, ptr %9729, align 4
  %9731 = inttoptr i64 %9728 to ptr
  %9732 = load <8 x i32>, ptr %9731, align 4
  %9733 = icmp ne <8 x i32> %9730, %9732
  %9734 = bitcast <8 x i1> %9733 to i8
  %9735 = icmp eq i8 %9734, 0
  br i1 %9735, label %9740, label %9736
9736:
  %9737 = tail call i8 @llvm.cttz.i8(i8 %9734, i1 true)
  %9738 = zext nneg i8 %9737 to i64
  %9739 = or disjoint i64 %9725, %9738
  br label %9743
9740:
  %9741 = add nuw nsw i64 %9725, 8
  %9742 = icmp samesign ult i64 %9741, %9650
  br i1 %9742, label %9724, label %9743
9743:
  %9744 = phi i64 [ %9739, %9736 ], [ %9741, %9740 ]
  %9745 = icmp slt i64 %9744, %9650
  br i1 %9745, label %9673, label %9671
9746:
  store i64 %9432, ptr %5501, align 8
  br label %9751
9747:
  %9748 = phi i64 [ %9446, %9441 ], [ %9702, %9700 ], [ %9723, %9721 ], [ %9521, %9520 ], [ %9658, %9656 ], [ %9672, %9671 ]
  store i64 %9432, ptr %5501, align 8
  %9749 = icmp slt i64 %9748, 0
  br i1 %9749, label %9750, label %9751
9750:
  store i64 %9397, ptr %62, align 8
  br label %9754
9751:
  br i1 %9433, label %9752, label %9769
9752:
  %9753 = load i64, ptr %62, align 8
  br label %9754
9754:
  %9755 = phi i64 [ %9397, %9750 ], [ %9753, %9752 ]
  %9756 = phi i64 [ %10247, %9750 ], [ %9409, %9752 ]
  %9757 = load i64, ptr %56, align 8
  %9758 = lshr i64 %10246, 31
  %9759 = and i64 %9758, 8589934590
  %9760 = add nsw i64 %9757, %9759
  %9761 = add nsw i64 %9760, 8
  %9762 = inttoptr i64 %9760 to ptr
  %9763 = load i32, ptr %9762, align 4
  %9764 = lshr i32 %9763, 1
  %9765 = zext nneg i32 %9764 to i64
  %9766 = add nuw nsw i64 %9765, 7
  %9767 = lshr i64 %9766, 3
  %9768 = icmp eq i64 %9767, 0
  br i1 %9768, label %10249, label %10252
9769:
  %9770 = phi i64 [ %9756, %10249 ], [ %9409, %9751 ]
  %9771 = icmp eq i64 %9411, %9402
  br i1 %9771, label %9772, label %9408
9772:
  store i64 0, ptr %15, align 8
  call fastcc void @8(ptr %15, i64 %1, i64 %9397, i64 1)
  %9773 = load i64, ptr %15, align 8
  %9774 = load i64, ptr %56, align 8
  %9775 = shl nsw i64 %9773, 1
  %9776 = add nsw i64 %9774, %9775
  %9777 = inttoptr i64 %9776 to ptr
  br label %10264
9778:
  %9779 = add i64 %9426, 8
  %9780 = inttoptr i64 %9779 to ptr
  %9781 = load i64, ptr %9780, align 8
  br label %10245
9782:
  store i64 0, ptr %14, align 8
  %9783 = load i64, ptr %62, align 8
  %9784 = add nsw i64 %9412, %8216
  %9785 = inttoptr i64 %9784 to ptr
  %9786 = load i32, ptr %9785, align 4
  %9787 = lshr i32 %9786, 1
  %9788 = icmp eq i32 %9787, 0
  br i1 %9788, label %10140, label %9789
9789:
  %9790 = zext nneg i32 %9787 to i64
  %9791 = and i64 %9418, 3
  %9792 = icmp eq i64 %9791, 0
  %9793 = and i32 %9417, 1
  %9794 = icmp ne i32 %9793, 0
  %9795 = and i64 %9418, 254
  %9796 = icmp samesign ult i64 %9795, 14
  %9797 = select i1 %9794, i1 true, i1 %9796
  %9798 = insertelement <8 x i32> poison, i32 %9417, i64 0
  %9799 = shufflevector <8 x i32> %9798, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %10154
9800:
  %9801 = load i64, ptr %5501, align 8
  %9802 = icmp eq i64 %10235, %10155
  br i1 %9802, label %10121, label %9803
9803:
  %9804 = phi i64 [ %10016, %10054 ], [ %9801, %9800 ]
  %9805 = phi i64 [ %10058, %10054 ], [ %10155, %9800 ]
  %9806 = phi i64 [ %10057, %10054 ], [ %10235, %9800 ]
  %9807 = and i64 %9805, 1
  %9808 = and i64 %9807, %9806
  %9809 = icmp eq i64 %9808, 0
  br i1 %9809, label %9816, label %9810
9810:
  %9811 = shl i64 %9806, 32
  %9812 = ashr i64 %9811, 33
  %9813 = shl i64 %9805, 32
  %9814 = ashr i64 %9813, 33
  %9815 = sub nsw i64 %9812, %9814
  br label %10122
9816:
  %9817 = and i64 %9806, 1
  %9818 = icmp ne i64 %9817, 0
  %9819 = and i64 %9806, 255
  %9820 = icmp eq i64 %9819, 10
  %9821 = or i1 %9818, %9820
  %9822 = and i64 %9806, 2
  %9823 = icmp eq i64 %9822, 0
  %9824 = select i1 %9823, i64 4, i64 255
  %9825 = and i64 %9824, %9806
  %9826 = select i1 %9821, i64 1, i64 %9825
  %9827 = icmp ne i64 %9807, 0
  %9828 = and i64 %9805, 255
  %9829 = icmp eq i64 %9828, 10
  %9830 = or i1 %9827, %9829
  %9831 = and i64 %9805, 2
  %9832 = icmp eq i64 %9831, 0
  %9833 = select i1 %9832, i64 4, i64 255
  %9834 = and i64 %9833, %9805
  %9835 = select i1 %9830, i64 1, i64 %9834
  %9836 = icmp ne i64 %9826, %9835
  %9837 = icmp eq i64 %9826, 1
  %9838 = or i1 %9836, %9837
  br i1 %9838, label %9839, label %9890
9839:
  %9840 = icmp eq i64 %9826, %9835
  %9841 = icmp eq i64 %9826, 14
  %9842 = or i1 %9840, %9841
  %9843 = icmp eq i64 %9835, 14
  %9844 = or i1 %9843, %9842
  br i1 %9844, label %9847, label %9845
9845:
  %9846 = or i64 %9804, 1
  store i64 %9846, ptr %5501, align 8
  br label %9847
9847:
  %9848 = phi i64 [ %9804, %9839 ], [ %9846, %9845 ]
  br i1 %9837, label %9854, label %9849
9849:
  %9850 = icmp samesign ult i64 %9826, 7
  br i1 %9850, label %9851, label %9854
9851:
  %9852 = getelementptr inbounds nuw i64, ptr @1, i64 %9826
  %9853 = load i64, ptr %9852, align 8
  br label %9854
9854:
  %9855 = phi i64 [ %9853, %9851 ], [ 2, %9847 ], [ 0, %9849 ]
  %9856 = icmp eq i64 %9835, 1
  br i1 %9856, label %10064, label %10059
9857:
  br i1 %9837, label %9863, label %9858
9858:
  %9859 = icmp samesign ult i64 %9826, 7
  br i1 %9859, label %9860, label %9863
9860:
  %9861 = getelementptr inbounds nuw i64, ptr @1, i64 %9826
  %9862 = load i64, ptr %9861, align 8
  br label %9863
9863:
  %9864 = phi i64 [ %9862, %9860 ], [ 2, %9857 ], [ 0, %9858 ]
  br i1 %9856, label %10072, label %10067
9865:
  br i1 %9837, label %9887, label %9890
9866:
  %9867 = shl i64 %9806, 32
  %9868 = ashr i64 %9867, 33
  br label %9888
9869:
  %9870 = ashr i64 %9806, 32
  %9871 = icmp eq i64 %9870, 0
  br i1 %9871, label %9872, label %9888
9872:
  %9873 = load i64, ptr %56, align 8
  %9874 = add i64 %9873, 200
  %9875 = inttoptr i64 %9874 to ptr
  %9876 = load i64, ptr %9875, align 8
  %9877 = lshr i64 %9806, 8
  %9878 = xor i64 %9877, -1
  %9879 = shl nsw i64 %9878, 3
  %9880 = add i64 %9876, %9879
  %9881 = inttoptr i64 %9880 to ptr
  %9882 = load i64, ptr %9881, align 8
  %9883 = add nsw i64 %9882, 40
  %9884 = inttoptr i64 %9883 to ptr
  %9885 = load i32, ptr %9884, align 4
  %9886 = sext i32 %9885 to i64
  br label %9888
9887:
  br i1 %9818, label %9866, label %9869
9888:
  %9889 = phi i64 [ %9868, %9866 ], [ %9886, %9872 ], [ %9870, %9869 ]
  br i1 %9827, label %10075, label %10078
9890:
  %9891 = phi i64 [ %9848, %9865 ], [ %9804, %9816 ]
  br i1 %9823, label %9894, label %9892
9892:
  %9893 = sub nsw i64 %9806, %9805
  br label %10122
9894:
  %9895 = icmp eq i64 %9826, 4
  %9896 = load i64, ptr %56, align 8
  %9897 = shl nsw i64 %9806, 1
  br i1 %9895, label %9900, label %9898
9898:
  %9899 = shl nsw i64 %9805, 1
  br label %10013
9900:
  %9901 = add i64 %9896, 4
  %9902 = add i64 %9901, %9897
  %9903 = inttoptr i64 %9902 to ptr
  %9904 = load i32, ptr %9903, align 4
  %9905 = shl nsw i64 %9805, 1
  %9906 = add i64 %9901, %9905
  %9907 = inttoptr i64 %9906 to ptr
  %9908 = load i32, ptr %9907, align 4
  %9909 = icmp eq i32 %9904, %9908
  br i1 %9909, label %10013, label %9910
9910:
  %9911 = add nsw i64 %9896, %9897
  %9912 = add i64 %9911, 4
  %9913 = inttoptr i64 %9912 to ptr
  %9914 = load i32, ptr %9913, align 4
  %9915 = zext i32 %9914 to i64
  %9916 = shl nuw nsw i64 %9915, 1
  %9917 = add nsw i64 %9916, %9896
  %9918 = add i64 %9917, 4
  %9919 = inttoptr i64 %9918 to ptr
  %9920 = load i32, ptr %9919, align 4
  %9921 = add nsw i64 %9896, %9905
  %9922 = add i64 %9921, 4
  %9923 = inttoptr i64 %9922 to ptr
  %9924 = load i32, ptr %9923, align 4
  %9925 = zext i32 %9924 to i64
  %9926 = shl nuw nsw i64 %9925, 1
  %9927 = add nsw i64 %9926, %9896
  %9928 = add i64 %9927, 4
  %9929 = inttoptr i64 %9928 to ptr
  %9930 = load i32, ptr %9929, align 4
  %9931 = icmp eq i32 %9930, 6
  %9932 = icmp eq i32 %9920, 6
  %9933 = and i1 %9932, %9931
  br i1 %9933, label %10013, label %9934
9934:
  %9935 = inttoptr i64 %9927 to ptr
  %9936 = load i32, ptr %9935, align 4
  %9937 = icmp ult i32 %9936, 2
  br i1 %9937, label %9972, label %9938
9938:
  %9939 = and i64 %9806, 5
  %9940 = icmp eq i64 %9939, 4
  br i1 %9940, label %9941, label %9955
9941:
  %9942 = inttoptr i64 %9911 to ptr
  %9943 = load i32, ptr %9942, align 4
  %9944 = and i32 %9943, 1
  %9945 = icmp eq i32 %9944, 0
  br i1 %9945, label %9955, label %9946
9946:
  %9947 = xor i32 %9943, %9936
  %9948 = icmp ult i32 %9947, 2
  br i1 %9948, label %9949, label %9972
9949:
  %9950 = add nsw i64 %9927, 8
  %9951 = inttoptr i64 %9950 to ptr
  %9952 = load i32, ptr %9951, align 4
  %9953 = and i32 %9952, 1
  %9954 = icmp eq i32 %9953, 0
  br i1 %9954, label %10010, label %9972
9955:
  %9956 = add nsw i64 %9917, 8
  %9957 = inttoptr i64 %9956 to ptr
  %9958 = load i32, ptr %9957, align 4
  %9959 = zext i32 %9958 to i64
  %9960 = and i32 %9958, 1
  %9961 = icmp ne i32 %9960, 0
  %9962 = and i64 %9959, 255
  %9963 = icmp eq i64 %9962, 10
  %9964 = or i1 %9961, %9963
  br i1 %9964, label %9972, label %9965
9965:
  %9966 = and i32 %9958, 2
  %9967 = icmp eq i32 %9966, 0
  %9968 = select i1 %9967, i64 4, i64 254
  %9969 = and i64 %9968, %9959
  %9970 = icmp ne i64 %9969, 6
  %9971 = or i1 %9970, %9931
  br i1 %9971, label %9972, label %10010
9972:
  %9973 = inttoptr i64 %9917 to ptr
  %9974 = load i32, ptr %9973, align 4
  %9975 = icmp ult i32 %9974, 2
  br i1 %9975, label %10013, label %9976
9976:
  %9977 = and i64 %9805, 7
  %9978 = icmp eq i64 %9977, 4
  br i1 %9978, label %9979, label %9993
9979:
  %9980 = inttoptr i64 %9921 to ptr
  %9981 = load i32, ptr %9980, align 4
  %9982 = and i32 %9981, 1
  %9983 = icmp eq i32 %9982, 0
  br i1 %9983, label %9993, label %9984
9984:
  %9985 = xor i32 %9981, %9974
  %9986 = icmp ult i32 %9985, 2
  br i1 %9986, label %9987, label %10013
9987:
  %9988 = add nsw i64 %9917, 8
  %9989 = inttoptr i64 %9988 to ptr
  %9990 = load i32, ptr %9989, align 4
  %9991 = and i32 %9990, 1
  %9992 = icmp eq i32 %9991, 0
  br i1 %9992, label %10010, label %10013
9993:
  %9994 = add nsw i64 %9927, 8
  %9995 = inttoptr i64 %9994 to ptr
  %9996 = load i32, ptr %9995, align 4
  %9997 = zext i32 %9996 to i64
  %9998 = and i32 %9996, 1
  %9999 = icmp ne i32 %9998, 0
  %10000 = and i64 %9997, 255
  %10001 = icmp eq i64 %10000, 10
  %10002 = or i1 %9999, %10001
  br i1 %10002, label %10013, label %10003
10003:
  %10004 = and i32 %9996, 2
  %10005 = icmp eq i32 %10004, 0
  %10006 = select i1 %10005, i64 4, i64 254
  %10007 = and i64 %10006, %9997
  %10008 = icmp eq i64 %10007, 6
  br i1 %10008, label %10009, label %10013
10009:
  br i1 %9932, label %10013, label %10010
10010:
  %10011 = or i64 %9891, 1
  store i64 %10011, ptr %5501, align 8
  %10012 = load i64, ptr %56, align 8
  br label %10013
10013:
  %10014 = phi i64 [ %9899, %9898 ], [ %9905, %9993 ], [ %9905, %10003 ], [ %9905, %9972 ], [ %9905, %9984 ], [ %9905, %9910 ], [ %9905, %10009 ], [ %9905, %10010 ], [ %9905, %9900 ], [ %9905, %9987 ]
  %10015 = phi i64 [ %9896, %9898 ], [ %9896, %9993 ], [ %9896, %10003 ], [ %9896, %9972 ], [ %9896, %9984 ], [ %9896, %9910 ], [ %9896, %10009 ], [ %10012, %10010 ], [ %9896, %9900 ], [ %9896, %9987 ]
  %10016 = phi i64 [ %9891, %9898 ], [ %9891, %9993 ], [ %9891, %10003 ], [ %9891, %9972 ], [ %9891, %9984 ], [ %9891, %9910 ], [ %9891, %10009 ], [ %10011, %10010 ], [ %9891, %9900 ], [ %9891, %9987 ]
  %10017 = phi i1 [ false, %9898 ], [ true, %9993 ], [ true, %10003 ], [ true, %9972 ], [ true, %9984 ], [ true, %9910 ], [ true, %10009 ], [ true, %10010 ], [ false, %9900 ], [ true, %9987 ]
  %10018 = add nsw i64 %10015, %9897
  %10019 = inttoptr i64 %10018 to ptr
  %10020 = load i32, ptr %10019, align 4
  %10021 = lshr i32 %10020, 1
  %10022 = zext nneg i32 %10021 to i64
  %10023 = add nsw i64 %10015, %10014
  %10024 = inttoptr i64 %10023 to ptr
  %10025 = load i32, ptr %10024, align 4
  %10026 = lshr i32 %10025, 1
  %10027 = icmp eq i32 %10021, %10026
  br i1 %10027, label %10031, label %10028
10028:
  %10029 = zext nneg i32 %10026 to i64
  %10030 = sub nsw i64 %10022, %10029
  br label %10122
10031:
  br i1 %10017, label %10032, label %10040
10032:
  %10033 = add i64 %10018, 4
  %10034 = inttoptr i64 %10033 to ptr
  %10035 = load i32, ptr %10034, align 4
  %10036 = add i64 %10023, 4
  %10037 = inttoptr i64 %10036 to ptr
  %10038 = load i32, ptr %10037, align 4
  %10039 = icmp eq i32 %10035, %10038
  br i1 %10039, label %10121, label %10054
10040:
  %10041 = add nsw i64 %10018, 8
  %10042 = add nsw i64 %10023, 8
  br label %10099
10043:
  %10044 = sub nsw i64 %9806, %9805
  br label %10122
10045:
  %10046 = shl i64 %10119, 2
  %10047 = add i64 %10046, %10041
  %10048 = inttoptr i64 %10047 to ptr
  %10049 = load i32, ptr %10048, align 4
  %10050 = add i64 %10046, %10042
  %10051 = inttoptr i64 %10050 to ptr
  %10052 = load i32, ptr %10051, align 4
  %10053 = icmp eq i32 %10049, %10052
  br i1 %10053, label %10121, label %10054
10054:
  %10055 = phi i32 [ %10052, %10045 ], [ %10038, %10032 ]
  %10056 = phi i32 [ %10049, %10045 ], [ %10035, %10032 ]
  %10057 = zext i32 %10056 to i64
  %10058 = zext i32 %10055 to i64
  br label %9803
10059:
  %10060 = icmp samesign ult i64 %9835, 7
  br i1 %10060, label %10061, label %10064
10061:
  %10062 = getelementptr inbounds nuw i64, ptr @1, i64 %9835
  %10063 = load i64, ptr %10062, align 8
  br label %10064
10064:
  %10065 = phi i64 [ %10063, %10061 ], [ 2, %9854 ], [ 0, %10059 ]
  %10066 = icmp eq i64 %9855, %10065
  br i1 %10066, label %9865, label %9857
10067:
  %10068 = icmp samesign ult i64 %9835, 7
  br i1 %10068, label %10069, label %10072
10069:
  %10070 = getelementptr inbounds nuw i64, ptr @0, i64 %9835
  %10071 = load i64, ptr %10070, align 8
  br label %10072
10072:
  %10073 = phi i64 [ %10071, %10069 ], [ -2, %9863 ], [ 0, %10067 ]
  %10074 = add nsw i64 %10073, %9864
  br label %10122
10075:
  %10076 = shl i64 %9805, 32
  %10077 = ashr i64 %10076, 33
  br label %10096
10078:
  %10079 = ashr i64 %9805, 32
  %10080 = icmp eq i64 %10079, 0
  br i1 %10080, label %10081, label %10096
10081:
  %10082 = load i64, ptr %56, align 8
  %10083 = add i64 %10082, 200
  %10084 = inttoptr i64 %10083 to ptr
  %10085 = load i64, ptr %10084, align 8
  %10086 = lshr i64 %9805, 8
  %10087 = xor i64 %10086, -1
  %10088 = shl nsw i64 %10087, 3
  %10089 = add i64 %10085, %10088
  %10090 = inttoptr i64 %10089 to ptr
  %10091 = load i64, ptr %10090, align 8
  %10092 = add nsw i64 %10091, 40
  %10093 = inttoptr i64 %10092 to ptr
  %10094 = load i32, ptr %10093, align 4
  %10095 = sext i32 %10094 to i64
  br label %10096
10096:
  %10097 = phi i64 [ %10077, %10075 ], [ %10095, %10081 ], [ %10079, %10078 ]
  %10098 = sub nsw i64 %9889, %10097
  br label %10122
10099:
  %10100 = phi i64 [ 0, %10040 ], [ %10116, %10115 ]
  %10101 = shl nsw i64 %10100, 2
  %10102 = add nsw i64 %10101, %10041
  %10103 = add nsw i64 %10101, %10042
  %10104 = inttoptr i64 %10102 to ptr
  %10105 = load <8 x i32>, ptr %10104, align 4
  %10106 = inttoptr i64 %10103 to ptr
  %10107 = load <8 x i32>, ptr %10106, align 4
  %10108 = icmp ne <8 x i32> %10105, %10107
  %10109 = bitcast <8 x i1> %10108 to i8
  %10110 = icmp eq i8 %10109, 0
  br i1 %10110, label %10115, label %10111
10111:
  %10112 = tail call i8 @llvm.cttz.i8(i8 %10109, i1 true)
  %10113 = zext nneg i8 %10112 to i64
  %10114 = or disjoint i64 %10100, %10113
  br label %10118
10115:
  %10116 = add nuw nsw i64 %10100, 8
  %10117 = icmp samesign ult i64 %10116, %10022
  br i1 %10117, label %10099, label %10118
10118:
  %10119 = phi i64 [ %10114, %10111 ], [ %10116, %10115 ]
  %10120 = icmp slt i64 %10119, %10022
  br i1 %10120, label %10045, label %10043
10121:
  store i64 %9801, ptr %5501, align 8
  br label %10126
10122:
  %10123 = phi i64 [ %9815, %9810 ], [ %10074, %10072 ], [ %10098, %10096 ], [ %9893, %9892 ], [ %10030, %10028 ], [ %10044, %10043 ]
  store i64 %9801, ptr %5501, align 8
  %10124 = icmp slt i64 %10123, 0
  br i1 %10124, label %10125, label %10126
10125:
  store i64 %9783, ptr %62, align 8
  br label %10126
10126:
  %10127 = phi i64 [ %10235, %10125 ], [ %10155, %10122 ], [ %10155, %10121 ]
  %10128 = icmp eq i64 %10235, %10127
  br i1 %10128, label %10129, label %10133
10129:
  %10130 = load i64, ptr %62, align 8
  %10131 = inttoptr i64 %10130 to ptr
  store i32 %10163, ptr %10131, align 4
  %10132 = add nsw i64 %10130, 4
  store i64 %10132, ptr %62, align 8
  br label %10133
10133:
  %10134 = icmp eq i64 %10157, %9790
  br i1 %10134, label %10135, label %10154
10135:
  %10136 = load i64, ptr %62, align 8
  %10137 = load i64, ptr %56, align 8
  %10138 = add nsw i64 %10137, %8216
  %10139 = inttoptr i64 %10138 to ptr
  br label %10140
10140:
  %10141 = phi ptr [ %10139, %10135 ], [ %9785, %9782 ]
  %10142 = phi i64 [ %10136, %10135 ], [ %9783, %9782 ]
  %10143 = phi i64 [ %10127, %10135 ], [ 0, %9782 ]
  %10144 = sub nsw i64 %10142, %9783
  %10145 = load i32, ptr %10141, align 4
  %10146 = lshr i32 %10145, 1
  %10147 = zext nneg i32 %10146 to i64
  %10148 = shl nuw nsw i64 %10147, 2
  %10149 = icmp eq i64 %10144, %10148
  br i1 %10149, label %10150, label %10151
10150:
  store i64 %9783, ptr %62, align 8
  br label %10237
10151:
  store i64 0, ptr %14, align 8
  call fastcc void @7(ptr %14, i64 %1, i64 %9783, i64 0)
  %10152 = load i64, ptr %14, align 8
  %10153 = shl i64 %10152, 32
  br label %10237
10154:
  %10155 = phi i64 [ 0, %9789 ], [ %10127, %10133 ]
  %10156 = phi i64 [ 0, %9789 ], [ %10157, %10133 ]
  %10157 = add nuw nsw i64 %10156, 1
  %10158 = load i64, ptr %56, align 8
  %10159 = shl i64 %10156, 2
  %10160 = add nuw nsw i64 %9407, %10159
  %10161 = add i64 %10160, %10158
  %10162 = inttoptr i64 %10161 to ptr
  %10163 = load i32, ptr %10162, align 4
  %10164 = zext i32 %10163 to i64
  store i64 0, ptr %13, align 8
  %10165 = add i64 %10158, 376
  %10166 = inttoptr i64 %10165 to ptr
  %10167 = load i64, ptr %10166, align 8
  %10168 = icmp eq i64 %10167, %10164
  br i1 %10168, label %10234, label %10169
10169:
  br i1 %9792, label %10192, label %10170
10170:
  br i1 %9797, label %10234, label %10171
10171:
  %10172 = shl nuw nsw i64 %10164, 1
  %10173 = add nsw i64 %10158, %10172
  %10174 = add i64 %10173, 4
  %10175 = inttoptr i64 %10174 to ptr
  %10176 = load i32, ptr %10175, align 4
  %10177 = zext i32 %10176 to i64
  %10178 = shl nuw nsw i64 %10177, 1
  %10179 = add nsw i64 %10178, %10158
  %10180 = add nsw i64 %10179, 8
  %10181 = inttoptr i64 %10179 to ptr
  %10182 = load i32, ptr %10181, align 4
  %10183 = lshr i32 %10182, 1
  %10184 = zext nneg i32 %10183 to i64
  br label %10210
10185:
  %10186 = add nsw i64 %10173, 8
  %10187 = shl i64 %10227, 2
  %10188 = add i64 %10186, %10187
  %10189 = inttoptr i64 %10188 to ptr
  %10190 = load i32, ptr %10189, align 4
  %10191 = zext i32 %10190 to i64
  br label %10229
10192:
  %10193 = xor i64 %10164, -2960836687051489901
  %10194 = zext i64 %10193 to i128
  %10195 = mul nuw i128 %10194, %9420
  %10196 = lshr i128 %10195, 64
  %10197 = xor i128 %10196, %10195
  %10198 = trunc i128 %10197 to i64
  %10199 = and i64 %10198, 262128
  %10200 = add nsw i64 %5499, %10199
  %10201 = inttoptr i64 %10200 to ptr
  %10202 = load i64, ptr %10201, align 8
  %10203 = shl nuw i64 %10164, 32
  %10204 = or disjoint i64 %10203, %9418
  %10205 = icmp eq i64 %10202, %10204
  br i1 %10205, label %10206, label %10232
10206:
  %10207 = add i64 %10200, 8
  %10208 = inttoptr i64 %10207 to ptr
  %10209 = load i64, ptr %10208, align 8
  br label %10229
10210:
  %10211 = phi i64 [ 0, %10171 ], [ %10224, %10223 ]
  %10212 = shl nsw i64 %10211, 2
  %10213 = add nsw i64 %10180, %10212
  %10214 = inttoptr i64 %10213 to ptr
  %10215 = load <8 x i32>, ptr %10214, align 4
  %10216 = icmp eq <8 x i32> %10215, %9799
  %10217 = bitcast <8 x i1> %10216 to i8
  %10218 = icmp eq i8 %10217, 0
  br i1 %10218, label %10223, label %10219
10219:
  %10220 = tail call i8 @llvm.cttz.i8(i8 %10217, i1 true)
  %10221 = zext nneg i8 %10220 to i64
  %10222 = or disjoint i64 %10211, %10221
  br label %10226
10223:
  %10224 = add nuw nsw i64 %10211, 8
  %10225 = icmp samesign ult i64 %10224, %10184
  br i1 %10225, label %10210, label %10226
10226:
  %10227 = phi i64 [ %10222, %10219 ], [ %10224, %10223 ]
  %10228 = icmp slt i64 %10227, %10184
  br i1 %10228, label %10185, label %10229
10229:
  %10230 = phi i64 [ %9418, %10226 ], [ %10209, %10206 ], [ %10191, %10185 ]
  %10231 = icmp eq i64 %10230, 0
  br i1 %10231, label %10232, label %10234
10232:
  call fastcc void @6(ptr %13, i64 %1, i64 %9418, i64 %10164)
  %10233 = load i64, ptr %13, align 8
  br label %10234
10234:
  %10235 = phi i64 [ %9418, %10154 ], [ %10230, %10229 ], [ %10233, %10232 ], [ %9418, %10170 ]
  %10236 = icmp eq i64 %10156, 0
  br i1 %10236, label %10125, label %9800
10237:
  %10238 = phi i64 [ %10153, %10151 ], [ %9406, %10150 ]
  %10239 = or i64 %10238, %10143
  %10240 = load i64, ptr %5501, align 8
  %10241 = icmp eq i64 %10240, 0
  br i1 %10241, label %10242, label %10245
10242:
  store i64 %9429, ptr %9427, align 8
  %10243 = add i64 %9426, 8
  %10244 = inttoptr i64 %10243 to ptr
  store i64 %10239, ptr %10244, align 8
  br label %10245
10245:
  %10246 = phi i64 [ %9781, %9778 ], [ %10239, %10242 ], [ %10239, %10237 ]
  %10247 = and i64 %10246, 4294967295
  %10248 = icmp eq i64 %9410, 0
  br i1 %10248, label %9750, label %9431
10249:
  %10250 = shl nuw nsw i64 %9765, 2
  %10251 = add nsw i64 %10250, %9755
  store i64 %10251, ptr %62, align 8
  br label %9769
10252:
  %10253 = phi i64 [ %10256, %10252 ], [ 0, %9754 ]
  %10254 = phi i64 [ %10255, %10252 ], [ %9767, %9754 ]
  %10255 = add nsw i64 %10254, -1
  %10256 = add nuw nsw i64 %10253, 8
  %10257 = shl nsw i64 %10253, 2
  %10258 = add nsw i64 %9761, %10257
  %10259 = add nsw i64 %10257, %9755
  %10260 = inttoptr i64 %10258 to ptr
  %10261 = load <8 x i32>, ptr %10260, align 4
  %10262 = inttoptr i64 %10259 to ptr
  store <8 x i32> %10261, ptr %10262, align 4
  %10263 = icmp samesign ugt i64 %10254, 1
  br i1 %10263, label %10252, label %10249
10264:
  %10265 = phi ptr [ %8218, %9371 ], [ %9777, %9772 ], [ %8218, %9380 ], [ %8218, %9374 ]
  %10266 = phi i64 [ %8216, %9371 ], [ %9775, %9772 ], [ %8216, %9380 ], [ %8216, %9374 ]
  %10267 = phi i64 [ %8210, %9371 ], [ %9773, %9772 ], [ %8210, %9380 ], [ %8210, %9374 ]
  store i64 0, ptr %12, align 8
  %10268 = load i64, ptr %62, align 8
  %10269 = load i32, ptr %10265, align 4
  %10270 = lshr i32 %10269, 1
  %10271 = icmp eq i32 %10270, 0
  br i1 %10271, label %10622, label %10272
10272:
  %10273 = zext nneg i32 %10270 to i64
  %10274 = add i64 %10266, 8
  %10275 = and i32 %5524, 1
  %10276 = icmp ne i32 %10275, 0
  %10277 = and i64 %5525, 254
  %10278 = icmp samesign ult i64 %10277, 14
  %10279 = select i1 %10276, i1 true, i1 %10278
  %10280 = insertelement <8 x i32> poison, i32 %5524, i64 0
  %10281 = shufflevector <8 x i32> %10280, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %10635
10282:
  %10283 = load i64, ptr %5501, align 8
  %10284 = icmp eq i64 %10716, %10636
  br i1 %10284, label %10603, label %10285
10285:
  %10286 = phi i64 [ %10498, %10536 ], [ %10283, %10282 ]
  %10287 = phi i64 [ %10540, %10536 ], [ %10636, %10282 ]
  %10288 = phi i64 [ %10539, %10536 ], [ %10716, %10282 ]
  %10289 = and i64 %10287, 1
  %10290 = and i64 %10289, %10288
  %10291 = icmp eq i64 %10290, 0
  br i1 %10291, label %10298, label %10292
10292:
  %10293 = shl i64 %10288, 32
  %10294 = ashr i64 %10293, 33
  %10295 = shl i64 %10287, 32
  %10296 = ashr i64 %10295, 33
  %10297 = sub nsw i64 %10294, %10296
  br label %10604
10298:
  %10299 = and i64 %10288, 1
  %10300 = icmp ne i64 %10299, 0
  %10301 = and i64 %10288, 255
  %10302 = icmp eq i64 %10301, 10
  %10303 = or i1 %10300, %10302
  %10304 = and i64 %10288, 2
  %10305 = icmp eq i64 %10304, 0
  %10306 = select i1 %10305, i64 4, i64 255
  %10307 = and i64 %10306, %10288
  %10308 = select i1 %10303, i64 1, i64 %10307
  %10309 = icmp ne i64 %10289, 0
  %10310 = and i64 %10287, 255
  %10311 = icmp eq i64 %10310, 10
  %10312 = or i1 %10309, %10311
  %10313 = and i64 %10287, 2
  %10314 = icmp eq i64 %10313, 0
  %10315 = select i1 %10314, i64 4, i64 255
  %10316 = and i64 %10315, %10287
  %10317 = select i1 %10312, i64 1, i64 %10316
  %10318 = icmp ne i64 %10308, %10317
  %10319 = icmp eq i64 %10308, 1
  %10320 = or i1 %10318, %10319
  br i1 %10320, label %10321, label %10372
10321:
  %10322 = icmp eq i64 %10308, %10317
  %10323 = icmp eq i64 %10308, 14
  %10324 = or i1 %10322, %10323
  %10325 = icmp eq i64 %10317, 14
  %10326 = or i1 %10325, %10324
  br i1 %10326, label %10329, label %10327
10327:
  %10328 = or i64 %10286, 1
  store i64 %10328, ptr %5501, align 8
  br label %10329
10329:
  %10330 = phi i64 [ %10286, %10321 ], [ %10328, %10327 ]
  br i1 %10319, label %10336, label %10331
10331:
  %10332 = icmp samesign ult i64 %10308, 7
  br i1 %10332, label %10333, label %10336
10333:
  %10334 = getelementptr inbounds nuw i64, ptr @1, i64 %10308
  %10335 = load i64, ptr %10334, align 8
  br label %10336
10336:
  %10337 = phi i64 [ %10335, %10333 ], [ 2, %10329 ], [ 0, %10331 ]
  %10338 = icmp eq i64 %10317, 1
  br i1 %10338, label %10546, label %10541
10339:
  br i1 %10319, label %10345, label %10340
10340:
  %10341 = icmp samesign ult i64 %10308, 7
  br i1 %10341, label %10342, label %10345
10342:
  %10343 = getelementptr inbounds nuw i64, ptr @1, i64 %10308
  %10344 = load i64, ptr %10343, align 8
  br label %10345
10345:
  %10346 = phi i64 [ %10344, %10342 ], [ 2, %10339 ], [ 0, %10340 ]
  br i1 %10338, label %10554, label %10549
10347:
  br i1 %10319, label %10369, label %10372
10348:
  %10349 = shl i64 %10288, 32
  %10350 = ashr i64 %10349, 33
  br label %10370
10351:
  %10352 = ashr i64 %10288, 32
  %10353 = icmp eq i64 %10352, 0
  br i1 %10353, label %10354, label %10370
10354:
  %10355 = load i64, ptr %56, align 8
  %10356 = add i64 %10355, 200
  %10357 = inttoptr i64 %10356 to ptr
  %10358 = load i64, ptr %10357, align 8
  %10359 = lshr i64 %10288, 8
  %10360 = xor i64 %10359, -1
  %10361 = shl nsw i64 %10360, 3
  %10362 = add i64 %10358, %10361
  %10363 = inttoptr i64 %10362 to ptr
  %10364 = load i64, ptr %10363, align 8
  %10365 = add nsw i64 %10364, 40
  %10366 = inttoptr i64 %10365 to ptr
  %10367 = load i32, ptr %10366, align 4
  %10368 = sext i32 %10367 to i64
  br label %10370
10369:
  br i1 %10300, label %10348, label %10351
10370:
  %10371 = phi i64 [ %10350, %10348 ], [ %10368, %10354 ], [ %10352, %10351 ]
  br i1 %10309, label %10557, label %10560
10372:
  %10373 = phi i64 [ %10330, %10347 ], [ %10286, %10298 ]
  br i1 %10305, label %10376, label %10374
10374:
  %10375 = sub nsw i64 %10288, %10287
  br label %10604
10376:
  %10377 = icmp eq i64 %10308, 4
  %10378 = load i64, ptr %56, align 8
  %10379 = shl nsw i64 %10288, 1
  br i1 %10377, label %10382, label %10380
10380:
  %10381 = shl nsw i64 %10287, 1
  br label %10495
10382:
  %10383 = add i64 %10378, 4
  %10384 = add i64 %10383, %10379
  %10385 = inttoptr i64 %10384 to ptr
  %10386 = load i32, ptr %10385, align 4
  %10387 = shl nsw i64 %10287, 1
  %10388 = add i64 %10383, %10387
  %10389 = inttoptr i64 %10388 to ptr
  %10390 = load i32, ptr %10389, align 4
  %10391 = icmp eq i32 %10386, %10390
  br i1 %10391, label %10495, label %10392
10392:
  %10393 = add nsw i64 %10378, %10379
  %10394 = add i64 %10393, 4
  %10395 = inttoptr i64 %10394 to ptr
  %10396 = load i32, ptr %10395, align 4
  %10397 = zext i32 %10396 to i64
  %10398 = shl nuw nsw i64 %10397, 1
  %10399 = add nsw i64 %10398, %10378
  %10400 = add i64 %10399, 4
  %10401 = inttoptr i64 %10400 to ptr
  %10402 = load i32, ptr %10401, align 4
  %10403 = add nsw i64 %10378, %10387
  %10404 = add i64 %10403, 4
  %10405 = inttoptr i64 %10404 to ptr
  %10406 = load i32, ptr %10405, align 4
  %10407 = zext i32 %10406 to i64
  %10408 = shl nuw nsw i64 %10407, 1
  %10409 = add nsw i64 %10408, %10378
  %10410 = add i64 %10409, 4
  %10411 = inttoptr i64 %10410 to ptr
  %10412 = load i32, ptr %10411, align 4
  %10413 = icmp eq i32 %10412, 6
  %10414 = icmp eq i32 %10402, 6
  %10415 = and i1 %10414, %10413
  br i1 %10415, label %10495, label %10416
10416:
  %10417 = inttoptr i64 %10409 to ptr
  %10418 = load i32, ptr %10417, align 4
  %10419 = icmp ult i32 %10418, 2
  br i1 %10419, label %10454, label %10420
10420:
  %10421 = and i64 %10288, 5
  %10422 = icmp eq i64 %10421, 4
  br i1 %10422, label %10423, label %10437
10423:
  %10424 = inttoptr i64 %10393 to ptr
  %10425 = load i32, ptr %10424, align 4
  %10426 = and i32 %10425, 1
  %10427 = icmp eq i32 %10426, 0
  br i1 %10427, label %10437, label %10428
10428:
  %10429 = xor i32 %10425, %10418
  %10430 = icmp ult i32 %10429, 2
  br i1 %10430, label %10431, label %10454
10431:
  %10432 = add nsw i64 %10409, 8
  %10433 = inttoptr i64 %10432 to ptr
  %10434 = load i32, ptr %10433, align 4
  %10435 = and i32 %10434, 1
  %10436 = icmp eq i32 %10435, 0
  br i1 %10436, label %10492, label %10454
10437:
  %10438 = add nsw i64 %10399, 8
  %10439 = inttoptr i64 %10438 to ptr
  %10440 = load i32, ptr %10439, align 4
  %10441 = zext i32 %10440 to i64
  %10442 = and i32 %10440, 1
  %10443 = icmp ne i32 %10442, 0
  %10444 = and i64 %10441, 255
  %10445 = icmp eq i64 %10444, 10
  %10446 = or i1 %10443, %10445
  br i1 %10446, label %10454, label %10447
10447:
  %10448 = and i32 %10440, 2
  %10449 = icmp eq i32 %10448, 0
  %10450 = select i1 %10449, i64 4, i64 254
  %10451 = and i64 %10450, %10441
  %10452 = icmp ne i64 %10451, 6
  %10453 = or i1 %10452, %10413
  br i1 %10453, label %10454, label %10492
10454:
  %10455 = inttoptr i64 %10399 to ptr
  %10456 = load i32, ptr %10455, align 4
  %10457 = icmp ult i32 %10456, 2
  br i1 %10457, label %10495, label %10458
10458:
  %10459 = and i64 %10287, 7
  %10460 = icmp eq i64 %10459, 4
  br i1 %10460, label %10461, label %10475
10461:
  %10462 = inttoptr i64 %10403 to ptr
  %10463 = load i32, ptr %10462, align 4
  %10464 = and i32 %10463, 1
  %10465 = icmp eq i32 %10464, 0
  br i1 %10465, label %10475, label %10466
10466:
  %10467 = xor i32 %10463, %10456
  %10468 = icmp ult i32 %10467, 2
  br i1 %10468, label %10469, label %10495
10469:
  %10470 = add nsw i64 %10399, 8
  %10471 = inttoptr i64 %10470 to ptr
  %10472 = load i32, ptr %10471, align 4
  %10473 = and i32 %10472, 1
  %10474 = icmp eq i32 %10473, 0
  br i1 %10474, label %10492, label %10495
10475:
  %10476 = add nsw i64 %10409, 8
  %10477 = inttoptr i64 %10476 to ptr
  %10478 = load i32, ptr %10477, align 4
  %10479 = zext i32 %10478 to i64
  %10480 = and i32 %10478, 1
  %10481 = icmp ne i32 %10480, 0
  %10482 = and i64 %10479, 255
  %10483 = icmp eq i64 %10482, 10
  %10484 = or i1 %10481, %10483
  br i1 %10484, label %10495, label %10485
10485:
  %10486 = and i32 %10478, 2
  %10487 = icmp eq i32 %10486, 0
  %10488 = select i1 %10487, i64 4, i64 254
  %10489 = and i64 %10488, %10479
  %10490 = icmp eq i64 %10489, 6
  br i1 %10490, label %10491, label %10495
10491:
  br i1 %10414, label %10495, label %10492
10492:
  %10493 = or i64 %10373, 1
  store i64 %10493, ptr %5501, align 8
  %10494 = load i64, ptr %56, align 8
  br label %10495
10495:
  %10496 = phi i64 [ %10381, %10380 ], [ %10387, %10475 ], [ %10387, %10485 ], [ %10387, %10454 ], [ %10387, %10466 ], [ %10387, %10392 ], [ %10387, %10491 ], [ %10387, %10492 ], [ %10387, %10382 ], [ %10387, %10469 ]
  %10497 = phi i64 [ %10378, %10380 ], [ %10378, %10475 ], [ %10378, %10485 ], [ %10378, %10454 ], [ %10378, %10466 ], [ %10378, %10392 ], [ %10378, %10491 ], [ %10494, %10492 ], [ %10378, %10382 ], [ %10378, %10469 ]
  %10498 = phi i64 [ %10373, %10380 ], [ %10373, %10475 ], [ %10373, %10485 ], [ %10373, %10454 ], [ %10373, %10466 ], [ %10373, %10392 ], [ %10373, %10491 ], [ %10493, %10492 ], [ %10373, %10382 ], [ %10373, %10469 ]
  %10499 = phi i1 [ false, %10380 ], [ true, %10475 ], [ true, %10485 ], [ true, %10454 ], [ true, %10466 ], [ true, %10392 ], [ true, %10491 ], [ true, %10492 ], [ false, %10382 ], [ true, %10469 ]
  %10500 = add nsw i64 %10497, %10379
  %10501 = inttoptr i64 %10500 to ptr
  %10502 = load i32, ptr %10501, align 4
  %10503 = lshr i32 %10502, 1
  %10504 = zext nneg i32 %10503 to i64
  %10505 = add nsw i64 %10497, %10496
  %10506 = inttoptr i64 %10505 to ptr
  %10507 = load i32, ptr %10506, align 4
  %10508 = lshr i32 %10507, 1
  %10509 = icmp eq i32 %10503, %10508
  br i1 %10509, label %10513, label %10510
10510:
  %10511 = zext nneg i32 %10508 to i64
  %10512 = sub nsw i64 %10504, %10511
  br label %10604
10513:
  br i1 %10499, label %10514, label %10522
10514:
  %10515 = add i64 %10500, 4
  %10516 = inttoptr i64 %10515 to ptr
  %10517 = load i32, ptr %10516, align 4
  %10518 = add i64 %10505, 4
  %10519 = inttoptr i64 %10518 to ptr
  %10520 = load i32, ptr %10519, align 4
  %10521 = icmp eq i32 %10517, %10520
  br i1 %10521, label %10603, label %10536
10522:
  %10523 = add nsw i64 %10500, 8
  %10524 = add nsw i64 %10505, 8
  br label %10581
10525:
  %10526 = sub nsw i64 %10288, %10287
  br label %10604
10527:
  %10528 = shl i64 %10601, 2
  %10529 = add i64 %10528, %10523
  %10530 = inttoptr i64 %10529 to ptr
  %10531 = load i32, ptr %10530, align 4
  %10532 = add i64 %10528, %10524
  %10533 = inttoptr i64 %10532 to ptr
  %10534 = load i32, ptr %10533, align 4
  %10535 = icmp eq i32 %10531, %10534
  br i1 %10535, label %10603, label %10536
10536:
  %10537 = phi i32 [ %10534, %10527 ], [ %10520, %10514 ]
  %10538 = phi i32 [ %10531, %10527 ], [ %10517, %10514 ]
  %10539 = zext i32 %10538 to i64
  %10540 = zext i32 %10537 to i64
  br label %10285
10541:
  %10542 = icmp samesign ult i64 %10317, 7
  br i1 %10542, label %10543, label %10546
10543:
  %10544 = getelementptr inbounds nuw i64, ptr @1, i64 %10317
  %10545 = load i64, ptr %10544, align 8
  br label %10546
10546:
  %10547 = phi i64 [ %10545, %10543 ], [ 2, %10336 ], [ 0, %10541 ]
  %10548 = icmp eq i64 %10337, %10547
  br i1 %10548, label %10347, label %10339
10549:
  %10550 = icmp samesign ult i64 %10317, 7
  br i1 %10550, label %10551, label %10554
10551:
  %10552 = getelementptr inbounds nuw i64, ptr @0, i64 %10317
  %10553 = load i64, ptr %10552, align 8
  br label %10554
10554:
  %10555 = phi i64 [ %10553, %10551 ], [ -2, %10345 ], [ 0, %10549 ]
  %10556 = add nsw i64 %10555, %10346
  br label %10604
10557:
  %10558 = shl i64 %10287, 32
  %10559 = ashr i64 %10558, 33
  br label %10578
10560:
  %10561 = ashr i64 %10287, 32
  %10562 = icmp eq i64 %10561, 0
  br i1 %10562, label %10563, label %10578
10563:
  %10564 = load i64, ptr %56, align 8
  %10565 = add i64 %10564, 200
  %10566 = inttoptr i64 %10565 to ptr
  %10567 = load i64, ptr %10566, align 8
  %10568 = lshr i64 %10287, 8
  %10569 = xor i64 %10568, -1
  %10570 = shl nsw i64 %10569, 3
  %10571 = add i64 %10567, %10570
  %10572 = inttoptr i64 %10571 to ptr
  %10573 = load i64, ptr %10572, align 8
  %10574 = add nsw i64 %10573, 40
  %10575 = inttoptr i64 %10574 to ptr
  %10576 = load i32, ptr %10575, align 4
  %10577 = sext i32 %10576 to i64
  br label %10578
10578:
  %10579 = phi i64 [ %10559, %10557 ], [ %10577, %10563 ], [ %10561, %10560 ]
  %10580 = sub nsw i64 %10371, %10579
  br label %10604
10581:
  %10582 = phi i64 [ 0, %10522 ], [ %10598, %10597 ]
  %10583 = shl nsw i64 %10582, 2
  %10584 = add nsw i64 %10583, %10523
  %10585 = add nsw i64 %10583, %10524
  %10586 = inttoptr i64 %10584 to ptr
  %10587 = load <8 x i32>, ptr %10586, align 4
  %10588 = inttoptr i64 %10585 to ptr
  %10589 = load <8 x i32>, ptr %10588, align 4
  %10590 = icmp ne <8 x i32> %10587, %10589
  %10591 = bitcast <8 x i1> %10590 to i8
  %10592 = icmp eq i8 %10591, 0
  br i1 %10592, label %10597, label %10593
10593:
  %10594 = tail call i8 @llvm.cttz.i8(i8 %10591, i1 true)
  %10595 = zext nneg i8 %10594 to i64
  %10596 = or disjoint i64 %10582, %10595
  br label %10600
10597:
  %10598 = add nuw nsw i64 %10582, 8
  %10599 = icmp samesign ult i64 %10598, %10504
  br i1 %10599, label %10581, label %10600
10600:
  %10601 = phi i64 [ %10596, %10593 ], [ %10598, %10597 ]
  %10602 = icmp slt i64 %10601, %10504
  br i1 %10602, label %10527, label %10525
10603:
  store i64 %10283, ptr %5501, align 8
  br label %10608
10604:
  %10605 = phi i64 [ %10297, %10292 ], [ %10556, %10554 ], [ %10580, %10578 ], [ %10375, %10374 ], [ %10512, %10510 ], [ %10526, %10525 ]
  store i64 %10283, ptr %5501, align 8
  %10606 = icmp slt i64 %10605, 0
  br i1 %10606, label %10607, label %10608
10607:
  store i64 %10268, ptr %62, align 8
  br label %10608
10608:
  %10609 = phi i64 [ %10716, %10607 ], [ %10636, %10604 ], [ %10636, %10603 ]
  %10610 = icmp eq i64 %10716, %10609
  br i1 %10610, label %10611, label %10615
10611:
  %10612 = load i64, ptr %62, align 8
  %10613 = inttoptr i64 %10612 to ptr
  store i32 %10644, ptr %10613, align 4
  %10614 = add nsw i64 %10612, 4
  store i64 %10614, ptr %62, align 8
  br label %10615
10615:
  %10616 = icmp eq i64 %10638, %10273
  br i1 %10616, label %10617, label %10635
10617:
  %10618 = load i64, ptr %62, align 8
  %10619 = load i64, ptr %56, align 8
  %10620 = add nsw i64 %10619, %10266
  %10621 = inttoptr i64 %10620 to ptr
  br label %10622
10622:
  %10623 = phi ptr [ %10621, %10617 ], [ %10265, %10264 ]
  %10624 = phi i64 [ %10618, %10617 ], [ %10268, %10264 ]
  %10625 = phi i64 [ %10609, %10617 ], [ 0, %10264 ]
  %10626 = sub nsw i64 %10624, %10268
  %10627 = load i32, ptr %10623, align 4
  %10628 = lshr i32 %10627, 1
  %10629 = zext nneg i32 %10628 to i64
  %10630 = shl nuw nsw i64 %10629, 2
  %10631 = icmp eq i64 %10626, %10630
  br i1 %10631, label %10632, label %10633
10632:
  store i64 %10268, ptr %62, align 8
  br label %10796
10633:
  store i64 0, ptr %12, align 8
  call fastcc void @7(ptr %12, i64 %1, i64 %10268, i64 0)
  %10634 = load i64, ptr %12, align 8
  br label %10796
10635:
  %10636 = phi i64 [ 0, %10272 ], [ %10609, %10615 ]
  %10637 = phi i64 [ 0, %10272 ], [ %10638, %10615 ]
  %10638 = add nuw nsw i64 %10637, 1
  %10639 = load i64, ptr %56, align 8
  %10640 = shl i64 %10637, 2
  %10641 = add i64 %10274, %10640
  %10642 = add i64 %10641, %10639
  %10643 = inttoptr i64 %10642 to ptr
  %10644 = load i32, ptr %10643, align 4
  %10645 = zext i32 %10644 to i64
  store i64 0, ptr %11, align 8
  %10646 = add i64 %10639, 376
  %10647 = inttoptr i64 %10646 to ptr
  %10648 = load i64, ptr %10647, align 8
  %10649 = icmp eq i64 %10648, %10645
  br i1 %10649, label %10715, label %10690
10650:
  br i1 %10279, label %10715, label %10651
10651:
  %10652 = shl nuw nsw i64 %10645, 1
  %10653 = add nsw i64 %10639, %10652
  %10654 = add i64 %10653, 4
  %10655 = inttoptr i64 %10654 to ptr
  %10656 = load i32, ptr %10655, align 4
  %10657 = zext i32 %10656 to i64
  %10658 = shl nuw nsw i64 %10657, 1
  %10659 = add nsw i64 %10658, %10639
  %10660 = add nsw i64 %10659, 8
  %10661 = inttoptr i64 %10659 to ptr
  %10662 = load i32, ptr %10661, align 4
  %10663 = lshr i32 %10662, 1
  %10664 = zext nneg i32 %10663 to i64
  br label %10691
10665:
  %10666 = add nsw i64 %10653, 8
  %10667 = shl i64 %10708, 2
  %10668 = add i64 %10666, %10667
  %10669 = inttoptr i64 %10668 to ptr
  %10670 = load i32, ptr %10669, align 4
  %10671 = zext i32 %10670 to i64
  br label %10710
10672:
  %10673 = xor i64 %10645, -2960836687051489901
  %10674 = zext i64 %10673 to i128
  %10675 = mul nuw i128 %10674, %5529
  %10676 = lshr i128 %10675, 64
  %10677 = xor i128 %10676, %10675
  %10678 = trunc i128 %10677 to i64
  %10679 = and i64 %10678, 262128
  %10680 = add nsw i64 %5499, %10679
  %10681 = inttoptr i64 %10680 to ptr
  %10682 = load i64, ptr %10681, align 8
  %10683 = shl nuw i64 %10645, 32
  %10684 = or disjoint i64 %10683, %5525
  %10685 = icmp eq i64 %10682, %10684
  br i1 %10685, label %10686, label %10713
10686:
  %10687 = add i64 %10680, 8
  %10688 = inttoptr i64 %10687 to ptr
  %10689 = load i64, ptr %10688, align 8
  br label %10710
10690:
  br i1 %9373, label %10672, label %10650
10691:
  %10692 = phi i64 [ 0, %10651 ], [ %10705, %10704 ]
  %10693 = shl nsw i64 %10692, 2
  %10694 = add nsw i64 %10660, %10693
  %10695 = inttoptr i64 %10694 to ptr
  %10696 = load <8 x i32>, ptr %10695, align 4
  %10697 = icmp eq <8 x i32> %10696, %10281
  %10698 = bitcast <8 x i1> %10697 to i8
  %10699 = icmp eq i8 %10698, 0
  br i1 %10699, label %10704, label %10700
10700:
  %10701 = tail call i8 @llvm.cttz.i8(i8 %10698, i1 true)
  %10702 = zext nneg i8 %10701 to i64
  %10703 = or disjoint i64 %10692, %10702
  br label %10707
10704:
  %10705 = add nuw nsw i64 %10692, 8
  %10706 = icmp samesign ult i64 %10705, %10664
  br i1 %10706, label %10691, label %10707
10707:
  %10708 = phi i64 [ %10703, %10700 ], [ %10705, %10704 ]
  %10709 = icmp slt i64 %10708, %10664
  br i1 %10709, label %10665, label %10710
10710:
  %10711 = phi i64 [ %5525, %10707 ], [ %10689, %10686 ], [ %10671, %10665 ]
  %10712 = icmp eq i64 %10711, 0
  br i1 %10712, label %10713, label %10715
10713:
  call fastcc void @6(ptr %11, i64 %1, i64 %5525, i64 %10645)
  %10714 = load i64, ptr %11, align 8
  br label %10715
10715:
  %10716 = phi i64 [ %5525, %10635 ], [ %10711, %10710 ], [ %10714, %10713 ], [ %5525, %10650 ]
  %10717 = icmp eq i64 %10637, 0
  br i1 %10717, label %10607, label %10282
10718:
  %10719 = and i64 %5525, 3
  %10720 = icmp eq i64 %10719, 0
  br i1 %10720, label %10750, label %10721
10721:
  %10722 = and i32 %5524, 1
  %10723 = icmp ne i32 %10722, 0
  %10724 = and i64 %5525, 254
  %10725 = icmp samesign ult i64 %10724, 14
  %10726 = select i1 %10723, i1 true, i1 %10725
  br i1 %10726, label %10792, label %10727
10727:
  %10728 = shl nuw nsw i64 %8226, 1
  %10729 = add nsw i64 %5519, %10728
  %10730 = add i64 %10729, 4
  %10731 = inttoptr i64 %10730 to ptr
  %10732 = load i32, ptr %10731, align 4
  %10733 = zext i32 %10732 to i64
  %10734 = shl nuw nsw i64 %10733, 1
  %10735 = add nsw i64 %10734, %5519
  %10736 = add nsw i64 %10735, 8
  %10737 = inttoptr i64 %10735 to ptr
  %10738 = load i32, ptr %10737, align 4
  %10739 = lshr i32 %10738, 1
  %10740 = zext nneg i32 %10739 to i64
  %10741 = insertelement <8 x i32> poison, i32 %5524, i64 0
  %10742 = shufflevector <8 x i32> %10741, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %10768
10743:
  %10744 = add nsw i64 %10729, 8
  %10745 = shl i64 %10785, 2
  %10746 = add i64 %10744, %10745
  %10747 = inttoptr i64 %10746 to ptr
  %10748 = load i32, ptr %10747, align 4
  %10749 = zext i32 %10748 to i64
  br label %10787
10750:
  %10751 = xor i64 %8226, -2960836687051489901
  %10752 = zext i64 %10751 to i128
  %10753 = mul nuw i128 %10752, %5529
  %10754 = lshr i128 %10753, 64
  %10755 = xor i128 %10754, %10753
  %10756 = trunc i128 %10755 to i64
  %10757 = and i64 %10756, 262128
  %10758 = add nsw i64 %5499, %10757
  %10759 = inttoptr i64 %10758 to ptr
  %10760 = load i64, ptr %10759, align 8
  %10761 = shl nuw i64 %8226, 32
  %10762 = or disjoint i64 %10761, %5525
  %10763 = icmp eq i64 %10760, %10762
  br i1 %10763, label %10764, label %10790
10764:
  %10765 = add i64 %10758, 8
  %10766 = inttoptr i64 %10765 to ptr
  %10767 = load i64, ptr %10766, align 8
  br label %10787
10768:
  %10769 = phi i64 [ 0, %10727 ], [ %10782, %10781 ]
  %10770 = shl nsw i64 %10769, 2
  %10771 = add nsw i64 %10736, %10770
  %10772 = inttoptr i64 %10771 to ptr
  %10773 = load <8 x i32>, ptr %10772, align 4
  %10774 = icmp eq <8 x i32> %10773, %10742
  %10775 = bitcast <8 x i1> %10774 to i8
  %10776 = icmp eq i8 %10775, 0
  br i1 %10776, label %10781, label %10777
10777:
  %10778 = tail call i8 @llvm.cttz.i8(i8 %10775, i1 true)
  %10779 = zext nneg i8 %10778 to i64
  %10780 = or disjoint i64 %10769, %10779
  br label %10784
10781:
  %10782 = add nuw nsw i64 %10769, 8
  %10783 = icmp samesign ult i64 %10782, %10740
  br i1 %10783, label %10768, label %10784
10784:
  %10785 = phi i64 [ %10780, %10777 ], [ %10782, %10781 ]
  %10786 = icmp slt i64 %10785, %10740
  br i1 %10786, label %10743, label %10787
10787:
  %10788 = phi i64 [ %5525, %10784 ], [ %10767, %10764 ], [ %10749, %10743 ]
  %10789 = icmp eq i64 %10788, 0
  br i1 %10789, label %10790, label %10792
10790:
  call fastcc void @6(ptr %21, i64 %1, i64 %5525, i64 %8226)
  %10791 = load i64, ptr %21, align 8
  br label %10792
10792:
  %10793 = phi i64 [ %5525, %8222 ], [ %10788, %10787 ], [ %10791, %10790 ], [ %5525, %10721 ]
  %10794 = shl nuw i64 %8210, 32
  %10795 = or i64 %10793, %10794
  br label %10800
10796:
  %10797 = phi i64 [ %10634, %10633 ], [ %10267, %10632 ]
  %10798 = shl i64 %10797, 32
  %10799 = or i64 %10798, %10625
  br label %10800
10800:
  %10801 = phi i64 [ %9370, %9364 ], [ %10795, %10792 ], [ %10799, %10796 ]
  %10802 = load i64, ptr %5501, align 8
  %10803 = icmp eq i64 %10802, 0
  br i1 %10803, label %10804, label %8192
10804:
  store i64 %5540, ptr %5537, align 8
  %10805 = add i64 %5536, 8
  %10806 = inttoptr i64 %10805 to ptr
  store i64 %10801, ptr %10806, align 8
  br label %8192
10807:
  %10808 = phi i64 [ %5573, %5570 ], [ %8186, %8189 ], [ %8186, %8185 ], [ 0, %6679 ], [ 0, %6671 ]
  %10809 = trunc i64 %10808 to i32
  %10810 = add i64 %10850, %8206
  %10811 = inttoptr i64 %10810 to ptr
  store i32 %10809, ptr %10811, align 4
  br label %8192
10812:
  store i64 %64, ptr %0, align 8
  ret void
10813:
  %10814 = phi i64 [ 0, %67 ], [ %10815, %83 ]
  %10815 = add nuw nsw i64 %10814, 1
  %10816 = mul nsw i64 %10814, %66
  %10817 = load i64, ptr %69, align 8
  %10818 = trunc i64 %10817 to i32
  %10819 = shl i64 %10816, 2
  %10820 = add i64 %10819, %63
  %10821 = inttoptr i64 %10820 to ptr
  store i32 %10818, ptr %10821, align 4
  %10822 = load i64, ptr %71, align 8
  %10823 = icmp eq i64 %10822, 0
  br i1 %10823, label %83, label %74
10824:
  br i1 %2867, label %5479, label %5484
10825:
  %10826 = phi i64 [ %5492, %5496 ], [ %10828, %5503 ]
  %10827 = phi i64 [ %88, %5496 ], [ %10829, %5503 ]
  %10828 = add nsw i64 %10826, -1
  %10829 = add i64 %10827, 4
  %10830 = load i64, ptr %56, align 8
  %10831 = add i64 %10830, 320
  %10832 = inttoptr i64 %10831 to ptr
  %10833 = load i64, ptr %10832, align 8
  %10834 = shl i64 %10833, 2
  %10835 = add i64 %10834, 8
  br i1 %65, label %5503, label %10836
10836:
  %10837 = inttoptr i64 %10827 to ptr
  %10838 = load i32, ptr %10837, align 4
  %10839 = zext i32 %10838 to i64
  %10840 = shl nuw nsw i64 %10839, 3
  %10841 = add i64 %10840, %91
  %10842 = inttoptr i64 %10841 to ptr
  %10843 = load i64, ptr %10842, align 8
  %10844 = shl i64 %10843, 2
  %10845 = and i64 %10844, 17179869180
  %10846 = add i64 %10845, %2
  %10847 = icmp ult i64 %10843, 4294967296
  %10848 = and i64 %10843, 8589934592
  %10849 = icmp eq i64 %10848, 0
  %10850 = add i64 %10845, %64
  br label %8198
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  store i64 0, ptr %10, align 8
  %11 = alloca i64, align 8
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %18, label %16
16:
  %17 = phi i64 [ %307, %502 ], [ 0, %4 ], [ 0, %306 ]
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
  %38 = xor i64 %3, -2960836687051489901
  %39 = zext i64 %38 to i128
  %40 = add nsw i64 %1, 35947008
  %41 = shl nuw i64 %3, 32
  br label %310
42:
  %43 = and i32 %317, 1
  %44 = icmp ne i32 %43, 0
  %45 = and i64 %318, 254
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
  %62 = insertelement <8 x i32> poison, i32 %317, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %88
64:
  %65 = add nsw i64 %50, 8
  %66 = shl i64 %105, 2
  %67 = add i64 %65, %66
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  br label %321
71:
  %72 = xor i64 %318, -7046029254386353131
  %73 = zext i64 %72 to i128
  %74 = mul nuw i128 %73, %39
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = and i64 %77, 262128
  %79 = add nsw i64 %40, %78
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = or disjoint i64 %41, %318
  %83 = icmp eq i64 %81, %82
  br i1 %83, label %84, label %107
84:
  %85 = add i64 %79, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  br label %321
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
  br i1 %106, label %64, label %321
107:
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %318, i64 %3)
  %108 = load i64, ptr %6, align 8
  %109 = load i64, ptr %20, align 8
  br label %110
110:
  %111 = phi i64 [ %311, %321 ], [ %109, %107 ], [ %311, %42 ]
  %112 = phi i64 [ %322, %321 ], [ %108, %107 ], [ %318, %42 ]
  %113 = trunc i64 %112 to i32
  %114 = inttoptr i64 %111 to ptr
  store i32 %113, ptr %114, align 4
  %115 = add nsw i64 %111, 4
  store i64 %115, ptr %20, align 8
  %116 = icmp eq i64 %313, %31
  br i1 %116, label %117, label %310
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
  br i1 %134, label %138, label %306
135:
  %136 = add nuw nsw i64 %119, 8
  %137 = icmp samesign ult i64 %136, %31
  br i1 %137, label %118, label %306
138:
  store i64 0, ptr %7, align 8
  call fastcc void @8(ptr %7, i64 %1, i64 %21, i64 1)
  %139 = load i64, ptr %7, align 8
  br label %306
140:
  %141 = add i64 %26, 4
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = and i64 %144, 3
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %353, label %324
147:
  store i64 0, ptr %8, align 8
  call fastcc void @6(ptr %8, i64 %1, i64 %144, i64 %3)
  %148 = load i64, ptr %8, align 8
  br label %396
149:
  store i64 0, ptr %9, align 8
  call fastcc void @6(ptr %9, i64 %1, i64 %419, i64 %3)
  %150 = load i64, ptr %9, align 8
  %151 = load i64, ptr %23, align 8
  br label %489
152:
  %153 = inttoptr i64 %492 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = lshr i32 %154, 1
  %156 = zext nneg i32 %155 to i64
  %157 = icmp ult i32 %154, 258
  br i1 %157, label %158, label %178
158:
  %159 = trunc i64 %491 to i32
  %160 = insertelement <8 x i32> poison, i32 %159, i64 0
  %161 = shufflevector <8 x i32> %160, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %162
162:
  %163 = phi i64 [ %176, %175 ], [ 0, %158 ]
  %164 = shl nsw i64 %163, 2
  %165 = add nsw i64 %164, %493
  %166 = inttoptr i64 %165 to ptr
  %167 = load <8 x i32>, ptr %166, align 4
  %168 = icmp eq <8 x i32> %167, %161
  %169 = bitcast <8 x i1> %168 to i8
  %170 = icmp eq i8 %169, 0
  br i1 %170, label %175, label %171
171:
  %172 = tail call i8 @llvm.cttz.i8(i8 %169, i1 true)
  %173 = zext nneg i8 %172 to i64
  %174 = or disjoint i64 %163, %173
  br label %190
175:
  %176 = add nuw nsw i64 %163, 8
  %177 = icmp samesign ult i64 %176, %156
  br i1 %177, label %162, label %190
178:
  %179 = load i64, ptr %13, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %493, i64 %156, i64 %491)
  %180 = load i64, ptr %5, align 8
  store i64 %179, ptr %13, align 8
  %181 = icmp slt i64 %180, %156
  br i1 %181, label %182, label %189
182:
  %183 = shl i64 %180, 2
  %184 = add i64 %183, %493
  %185 = inttoptr i64 %184 to ptr
  %186 = load i32, ptr %185, align 4
  %187 = zext i32 %186 to i64
  %188 = icmp eq i64 %491, %187
  br i1 %188, label %194, label %189
189:
  br label %194
190:
  %191 = phi i64 [ %174, %171 ], [ %176, %175 ]
  %192 = icmp slt i64 %191, %156
  %193 = select i1 %192, i64 %191, i64 -1
  br label %194
194:
  %195 = phi i64 [ %193, %190 ], [ -1, %189 ], [ %180, %182 ]
  %196 = tail call i64 @llvm.smax.i64(i64 %195, i64 0)
  br label %197
197:
  %198 = phi i64 [ %196, %194 ], [ %411, %489 ]
  %199 = add i64 %414, %27
  %200 = inttoptr i64 %199 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = zext i32 %201 to i64
  %203 = and i64 %202, 3
  %204 = icmp eq i64 %203, 0
  br i1 %204, label %234, label %205
205:
  %206 = and i32 %201, 1
  %207 = icmp ne i32 %206, 0
  %208 = and i64 %202, 254
  %209 = icmp samesign ult i64 %208, 14
  %210 = select i1 %207, i1 true, i1 %209
  br i1 %210, label %272, label %211
211:
  %212 = load i64, ptr %23, align 8
  %213 = add nsw i64 %212, %404
  %214 = add i64 %213, 4
  %215 = inttoptr i64 %214 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = zext i32 %216 to i64
  %218 = shl nuw nsw i64 %217, 1
  %219 = add nsw i64 %218, %212
  %220 = add nsw i64 %219, 8
  %221 = inttoptr i64 %219 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = lshr i32 %222, 1
  %224 = zext nneg i32 %223 to i64
  %225 = insertelement <8 x i32> poison, i32 %201, i64 0
  %226 = shufflevector <8 x i32> %225, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %251
227:
  %228 = add nsw i64 %213, 8
  %229 = shl i64 %268, 2
  %230 = add i64 %228, %229
  %231 = inttoptr i64 %230 to ptr
  %232 = load i32, ptr %231, align 4
  %233 = zext i32 %232 to i64
  br label %499
234:
  %235 = xor i64 %202, -7046029254386353131
  %236 = zext i64 %235 to i128
  %237 = mul nuw i128 %236, %406
  %238 = lshr i128 %237, 64
  %239 = xor i128 %238, %237
  %240 = trunc i128 %239 to i64
  %241 = and i64 %240, 262128
  %242 = add nsw i64 %407, %241
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = or disjoint i64 %408, %202
  %246 = icmp eq i64 %244, %245
  br i1 %246, label %247, label %270
247:
  %248 = add i64 %242, 8
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  br label %499
251:
  %252 = phi i64 [ 0, %211 ], [ %265, %264 ]
  %253 = shl nsw i64 %252, 2
  %254 = add nsw i64 %220, %253
  %255 = inttoptr i64 %254 to ptr
  %256 = load <8 x i32>, ptr %255, align 4
  %257 = icmp eq <8 x i32> %256, %226
  %258 = bitcast <8 x i1> %257 to i8
  %259 = icmp eq i8 %258, 0
  br i1 %259, label %264, label %260
260:
  %261 = tail call i8 @llvm.cttz.i8(i8 %258, i1 true)
  %262 = zext nneg i8 %261 to i64
  %263 = or disjoint i64 %252, %262
  br label %267
264:
  %265 = add nuw nsw i64 %252, 8
  %266 = icmp samesign ult i64 %265, %224
  br i1 %266, label %251, label %267
267:
  %268 = phi i64 [ %263, %260 ], [ %265, %264 ]
  %269 = icmp slt i64 %268, %224
  br i1 %269, label %227, label %499
270:
  store i64 0, ptr %10, align 8
  call fastcc void @6(ptr %10, i64 %1, i64 %202, i64 %3)
  %271 = load i64, ptr %10, align 8
  br label %272
272:
  %273 = phi i64 [ %500, %499 ], [ %271, %270 ], [ %202, %205 ]
  %274 = trunc i64 %273 to i32
  %275 = shl i64 %198, 2
  %276 = add i64 %275, %21
  %277 = inttoptr i64 %276 to ptr
  store i32 %274, ptr %277, align 4
  %278 = icmp eq i64 %412, %31
  br i1 %278, label %279, label %410
279:
  %280 = icmp eq i64 %397, %144
  br i1 %280, label %281, label %301
281:
  %282 = phi i64 [ %299, %298 ], [ 0, %279 ]
  %283 = shl nsw i64 %282, 2
  %284 = add nsw i64 %283, %21
  %285 = add nsw i64 %283, %27
  %286 = inttoptr i64 %284 to ptr
  %287 = load <8 x i32>, ptr %286, align 4
  %288 = inttoptr i64 %285 to ptr
  %289 = load <8 x i32>, ptr %288, align 4
  %290 = icmp ne <8 x i32> %287, %289
  %291 = bitcast <8 x i1> %290 to i8
  %292 = icmp eq i8 %291, 0
  br i1 %292, label %298, label %293
293:
  %294 = tail call i8 @llvm.cttz.i8(i8 %291, i1 true)
  %295 = zext nneg i8 %294 to i64
  %296 = or disjoint i64 %282, %295
  %297 = icmp samesign ult i64 %296, %31
  br i1 %297, label %301, label %306
298:
  %299 = add nuw nsw i64 %282, 8
  %300 = icmp samesign ult i64 %299, %31
  br i1 %300, label %281, label %306
301:
  %302 = load i64, ptr %13, align 8
  %303 = icmp eq i64 %302, 0
  br i1 %303, label %304, label %306
304:
  store i64 0, ptr %11, align 8
  call fastcc void @7(ptr %11, i64 %1, i64 %21, i64 %397)
  %305 = load i64, ptr %11, align 8
  br label %306
306:
  %307 = phi i64 [ %2, %130 ], [ %139, %138 ], [ %305, %304 ], [ %2, %301 ], [ %2, %293 ], [ %2, %135 ], [ %2, %298 ]
  store i64 %21, ptr %20, align 8
  %308 = load i64, ptr %13, align 8
  %309 = icmp eq i64 %308, 0
  br i1 %309, label %502, label %16
310:
  %311 = phi i64 [ %21, %36 ], [ %115, %110 ]
  %312 = phi i64 [ 0, %36 ], [ %313, %110 ]
  %313 = add nuw nsw i64 %312, 1
  %314 = shl i64 %312, 2
  %315 = add i64 %314, %27
  %316 = inttoptr i64 %315 to ptr
  %317 = load i32, ptr %316, align 4
  %318 = zext i32 %317 to i64
  %319 = and i64 %318, 3
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %71, label %42
321:
  %322 = phi i64 [ %318, %104 ], [ %87, %84 ], [ %70, %64 ]
  %323 = icmp eq i64 %322, 0
  br i1 %323, label %107, label %110
324:
  %325 = and i32 %143, 1
  %326 = icmp ne i32 %325, 0
  %327 = and i64 %144, 254
  %328 = icmp samesign ult i64 %327, 14
  %329 = select i1 %326, i1 true, i1 %328
  br i1 %329, label %396, label %330
330:
  %331 = shl nuw nsw i64 %3, 1
  %332 = add nsw i64 %24, %331
  %333 = add i64 %332, 4
  %334 = inttoptr i64 %333 to ptr
  %335 = load i32, ptr %334, align 4
  %336 = zext i32 %335 to i64
  %337 = shl nuw nsw i64 %336, 1
  %338 = add nsw i64 %337, %24
  %339 = add nsw i64 %338, 8
  %340 = inttoptr i64 %338 to ptr
  %341 = load i32, ptr %340, align 4
  %342 = lshr i32 %341, 1
  %343 = zext nneg i32 %342 to i64
  %344 = insertelement <8 x i32> poison, i32 %143, i64 0
  %345 = shufflevector <8 x i32> %344, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %374
346:
  %347 = add nsw i64 %332, 8
  %348 = shl i64 %391, 2
  %349 = add i64 %347, %348
  %350 = inttoptr i64 %349 to ptr
  %351 = load i32, ptr %350, align 4
  %352 = zext i32 %351 to i64
  br label %393
353:
  %354 = xor i64 %144, -7046029254386353131
  %355 = xor i64 %3, -2960836687051489901
  %356 = zext i64 %354 to i128
  %357 = zext i64 %355 to i128
  %358 = mul nuw i128 %356, %357
  %359 = lshr i128 %358, 64
  %360 = xor i128 %359, %358
  %361 = trunc i128 %360 to i64
  %362 = add nsw i64 %1, 35947008
  %363 = and i64 %361, 262128
  %364 = add nsw i64 %362, %363
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = shl nuw i64 %3, 32
  %368 = or disjoint i64 %367, %144
  %369 = icmp eq i64 %366, %368
  br i1 %369, label %370, label %147
370:
  %371 = add i64 %364, 8
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  br label %393
374:
  %375 = phi i64 [ 0, %330 ], [ %388, %387 ]
  %376 = shl nsw i64 %375, 2
  %377 = add nsw i64 %339, %376
  %378 = inttoptr i64 %377 to ptr
  %379 = load <8 x i32>, ptr %378, align 4
  %380 = icmp eq <8 x i32> %379, %345
  %381 = bitcast <8 x i1> %380 to i8
  %382 = icmp eq i8 %381, 0
  br i1 %382, label %387, label %383
383:
  %384 = tail call i8 @llvm.cttz.i8(i8 %381, i1 true)
  %385 = zext nneg i8 %384 to i64
  %386 = or disjoint i64 %375, %385
  br label %390
387:
  %388 = add nuw nsw i64 %375, 8
  %389 = icmp samesign ult i64 %388, %343
  br i1 %389, label %374, label %390
390:
  %391 = phi i64 [ %386, %383 ], [ %388, %387 ]
  %392 = icmp slt i64 %391, %343
  br i1 %392, label %346, label %393
393:
  %394 = phi i64 [ %144, %390 ], [ %373, %370 ], [ %352, %346 ]
  %395 = icmp eq i64 %394, 0
  br i1 %395, label %147, label %396
396:
  %397 = phi i64 [ %394, %393 ], [ %148, %147 ], [ %144, %324 ]
  %398 = shl nuw nsw i64 %31, 2
  %399 = add nsw i64 %398, %21
  store i64 %399, ptr %20, align 8
  %400 = icmp eq i32 %30, 0
  br i1 %400, label %279, label %401
401:
  %402 = shl nuw nsw i64 %144, 1
  %403 = add nuw nsw i64 %402, 8
  %404 = shl nuw nsw i64 %3, 1
  %405 = xor i64 %3, -2960836687051489901
  %406 = zext i64 %405 to i128
  %407 = add nsw i64 %1, 35947008
  %408 = shl nuw i64 %3, 32
  %409 = shl nsw i64 %397, 1
  br label %410
410:
  %411 = phi i64 [ 0, %401 ], [ %412, %272 ]
  %412 = add nuw nsw i64 %411, 1
  %413 = load i64, ptr %23, align 8
  %414 = shl i64 %411, 2
  %415 = add nuw nsw i64 %403, %414
  %416 = add i64 %415, %413
  %417 = inttoptr i64 %416 to ptr
  %418 = load i32, ptr %417, align 4
  %419 = zext i32 %418 to i64
  %420 = and i64 %419, 3
  %421 = icmp eq i64 %420, 0
  br i1 %421, label %450, label %422
422:
  %423 = and i32 %418, 1
  %424 = icmp ne i32 %423, 0
  %425 = and i64 %419, 254
  %426 = icmp samesign ult i64 %425, 14
  %427 = select i1 %424, i1 true, i1 %426
  br i1 %427, label %489, label %428
428:
  %429 = add nsw i64 %413, %404
  %430 = add i64 %429, 4
  %431 = inttoptr i64 %430 to ptr
  %432 = load i32, ptr %431, align 4
  %433 = zext i32 %432 to i64
  %434 = shl nuw nsw i64 %433, 1
  %435 = add nsw i64 %434, %413
  %436 = add nsw i64 %435, 8
  %437 = inttoptr i64 %435 to ptr
  %438 = load i32, ptr %437, align 4
  %439 = lshr i32 %438, 1
  %440 = zext nneg i32 %439 to i64
  %441 = insertelement <8 x i32> poison, i32 %418, i64 0
  %442 = shufflevector <8 x i32> %441, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %467
443:
  %444 = add nsw i64 %429, 8
  %445 = shl i64 %484, 2
  %446 = add i64 %444, %445
  %447 = inttoptr i64 %446 to ptr
  %448 = load i32, ptr %447, align 4
  %449 = zext i32 %448 to i64
  br label %486
450:
  %451 = xor i64 %419, -7046029254386353131
  %452 = zext i64 %451 to i128
  %453 = mul nuw i128 %452, %406
  %454 = lshr i128 %453, 64
  %455 = xor i128 %454, %453
  %456 = trunc i128 %455 to i64
  %457 = and i64 %456, 262128
  %458 = add nsw i64 %407, %457
  %459 = inttoptr i64 %458 to ptr
  %460 = load i64, ptr %459, align 8
  %461 = or disjoint i64 %408, %419
  %462 = icmp eq i64 %460, %461
  br i1 %462, label %463, label %149
463:
  %464 = add i64 %458, 8
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  br label %486
467:
  %468 = phi i64 [ 0, %428 ], [ %481, %480 ]
  %469 = shl nsw i64 %468, 2
  %470 = add nsw i64 %436, %469
  %471 = inttoptr i64 %470 to ptr
  %472 = load <8 x i32>, ptr %471, align 4
  %473 = icmp eq <8 x i32> %472, %442
  %474 = bitcast <8 x i1> %473 to i8
  %475 = icmp eq i8 %474, 0
  br i1 %475, label %480, label %476
476:
  %477 = tail call i8 @llvm.cttz.i8(i8 %474, i1 true)
  %478 = zext nneg i8 %477 to i64
  %479 = or disjoint i64 %468, %478
  br label %483
480:
  %481 = add nuw nsw i64 %468, 8
  %482 = icmp samesign ult i64 %481, %440
  br i1 %482, label %467, label %483
483:
  %484 = phi i64 [ %479, %476 ], [ %481, %480 ]
  %485 = icmp slt i64 %484, %440
  br i1 %485, label %443, label %486
486:
  %487 = phi i64 [ %419, %483 ], [ %466, %463 ], [ %449, %443 ]
  %488 = icmp eq i64 %487, 0
  br i1 %488, label %149, label %489
489:
  %490 = phi i64 [ %413, %486 ], [ %151, %149 ], [ %413, %422 ]
  %491 = phi i64 [ %487, %486 ], [ %150, %149 ], [ %419, %422 ]
  %492 = add nsw i64 %490, %409
  %493 = add nsw i64 %492, 8
  %494 = add i64 %493, %414
  %495 = inttoptr i64 %494 to ptr
  %496 = load i32, ptr %495, align 4
  %497 = zext i32 %496 to i64
  %498 = icmp eq i64 %491, %497
  br i1 %498, label %197, label %152
499:
  %500 = phi i64 [ %202, %267 ], [ %250, %247 ], [ %233, %227 ]
  %501 = icmp eq i64 %500, 0
  br i1 %501, label %270, label %272
502:
  %503 = add nsw i64 %1, 35947008
  %504 = xor i64 %2, -7046029254386353131
  %505 = zext i64 %504 to i128
  %506 = xor i64 %3, -2960836687051489901
  %507 = zext i64 %506 to i128
  %508 = mul nuw i128 %507, %505
  %509 = lshr i128 %508, 64
  %510 = xor i128 %509, %508
  %511 = trunc i128 %510 to i64
  %512 = and i64 %511, 262128
  %513 = add nsw i64 %503, %512
  %514 = shl nuw i64 %3, 32
  %515 = or disjoint i64 %514, %2
  %516 = inttoptr i64 %513 to ptr
  store i64 %515, ptr %516, align 8
  %517 = add i64 %513, 8
  %518 = inttoptr i64 %517 to ptr
  store i64 %307, ptr %518, align 8
  br label %16
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 376
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @11(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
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
  %342 = add i64 %341, %339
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
  br i1 %359, label %22, label %360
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
  br i1 %381, label %22, label %360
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
  br i1 %416, label %22, label %287
}
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  store i64 0, ptr %6, align 8
  %15 = icmp slt i64 %11, 1
  br i1 %15, label %1438, label %16
16:
  %17 = add i64 %2, -4
  %18 = add i64 %1, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = add nsw i64 %1, 35652096
  %21 = add i64 %2, -8
  br label %22
22:
  %23 = phi i64 [ 0, %16 ], [ %24, %1398 ]
  %24 = add nuw nsw i64 %23, 1
  %25 = shl i64 %23, 2
  %26 = add i64 %25, %2
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = urem i64 %23, 12
  %31 = sub nuw nsw i64 %23, %30
  %32 = icmp eq i64 %30, 0
  br i1 %32, label %1398, label %33
33:
  %34 = add i64 %17, %25
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = or i64 %37, %29
  %39 = and i64 %38, 3
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %353, label %41
41:
  %42 = icmp eq i32 %28, %36
  br i1 %42, label %1398, label %43
43:
  %44 = phi i64 [ %293, %289 ], [ %29, %41 ]
  %45 = phi i64 [ %292, %289 ], [ %37, %41 ]
  %46 = and i64 %44, 1
  %47 = and i64 %46, %45
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %55, label %49
49:
  %50 = shl nuw i64 %44, 32
  %51 = ashr i64 %50, 33
  %52 = shl nuw i64 %45, 32
  %53 = ashr i64 %52, 33
  %54 = sub nsw i64 %51, %53
  br label %703
55:
  %56 = icmp ne i64 %46, 0
  %57 = and i64 %44, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %44, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %44
  %64 = select i1 %59, i64 1, i64 %63
  %65 = and i64 %45, 1
  %66 = icmp ne i64 %65, 0
  %67 = and i64 %45, 255
  %68 = icmp eq i64 %67, 10
  %69 = or i1 %66, %68
  %70 = and i64 %45, 2
  %71 = icmp eq i64 %70, 0
  %72 = select i1 %71, i64 4, i64 255
  %73 = and i64 %72, %45
  %74 = select i1 %69, i64 1, i64 %73
  %75 = icmp ne i64 %64, %74
  %76 = icmp eq i64 %64, 1
  %77 = or i1 %76, %75
  br i1 %77, label %78, label %126
78:
  %79 = icmp eq i64 %64, %74
  %80 = icmp eq i64 %64, 14
  %81 = or i1 %80, %79
  %82 = icmp eq i64 %74, 14
  %83 = or i1 %82, %81
  br i1 %83, label %87, label %84
84:
  %85 = load i64, ptr %13, align 8
  %86 = or i64 %85, 1
  store i64 %86, ptr %13, align 8
  br label %87
87:
  br i1 %76, label %93, label %88
88:
  %89 = icmp samesign ult i64 %64, 7
  br i1 %89, label %90, label %93
90:
  %91 = getelementptr inbounds nuw i64, ptr @1, i64 %64
  %92 = load i64, ptr %91, align 8
  br label %93
93:
  %94 = phi i64 [ %92, %90 ], [ 2, %87 ], [ 0, %88 ]
  %95 = icmp eq i64 %74, 1
  br i1 %95, label %299, label %294
96:
  br i1 %76, label %102, label %97
97:
  %98 = icmp samesign ult i64 %64, 7
  br i1 %98, label %99, label %102
99:
  %100 = getelementptr inbounds nuw i64, ptr @1, i64 %64
  %101 = load i64, ptr %100, align 8
  br label %102
102:
  %103 = phi i64 [ %101, %99 ], [ 2, %96 ], [ 0, %97 ]
  br i1 %95, label %307, label %302
104:
  br i1 %76, label %123, label %126
105:
  %106 = shl nuw i64 %44, 32
  %107 = ashr i64 %106, 33
  br label %124
108:
  %109 = load i64, ptr %19, align 8
  %110 = add i64 %109, 200
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = lshr i64 %44, 8
  %114 = xor i64 %113, -1
  %115 = shl nsw i64 %114, 3
  %116 = add i64 %112, %115
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, 40
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = sext i32 %121 to i64
  br label %124
123:
  br i1 %56, label %105, label %108
124:
  %125 = phi i64 [ %107, %105 ], [ %122, %108 ]
  br i1 %66, label %310, label %313
126:
  br i1 %61, label %129, label %127
127:
  %128 = sub nsw i64 %44, %45
  br label %703
129:
  %130 = icmp eq i64 %64, 4
  %131 = load i64, ptr %19, align 8
  %132 = shl nuw nsw i64 %44, 1
  br i1 %130, label %135, label %133
133:
  %134 = shl nuw nsw i64 %45, 1
  br label %249
135:
  %136 = add i64 %131, 4
  %137 = add i64 %136, %132
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = shl nuw nsw i64 %45, 1
  %141 = add i64 %136, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = icmp eq i32 %139, %143
  br i1 %144, label %249, label %145
145:
  %146 = add nsw i64 %131, %132
  %147 = add i64 %146, 4
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = zext i32 %149 to i64
  %151 = shl nuw nsw i64 %150, 1
  %152 = add nsw i64 %151, %131
  %153 = add i64 %152, 4
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = add nsw i64 %131, %140
  %157 = add i64 %156, 4
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = zext i32 %159 to i64
  %161 = shl nuw nsw i64 %160, 1
  %162 = add nsw i64 %161, %131
  %163 = add i64 %162, 4
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = icmp eq i32 %165, 6
  %167 = icmp eq i32 %155, 6
  %168 = and i1 %167, %166
  br i1 %168, label %249, label %169
169:
  %170 = inttoptr i64 %162 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = icmp ult i32 %171, 2
  br i1 %172, label %207, label %173
173:
  %174 = and i64 %44, 5
  %175 = icmp eq i64 %174, 4
  br i1 %175, label %176, label %190
176:
  %177 = inttoptr i64 %146 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = and i32 %178, 1
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %190, label %181
181:
  %182 = xor i32 %178, %171
  %183 = icmp ult i32 %182, 2
  br i1 %183, label %184, label %207
184:
  %185 = add nsw i64 %162, 8
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = and i32 %187, 1
  %189 = icmp eq i32 %188, 0
  br i1 %189, label %245, label %207
190:
  %191 = add nsw i64 %152, 8
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = zext i32 %193 to i64
  %195 = and i32 %193, 1
  %196 = icmp ne i32 %195, 0
  %197 = and i64 %194, 255
  %198 = icmp eq i64 %197, 10
  %199 = or i1 %196, %198
  br i1 %199, label %207, label %200
200:
  %201 = and i32 %193, 2
  %202 = icmp eq i32 %201, 0
  %203 = select i1 %202, i64 4, i64 254
  %204 = and i64 %203, %194
  %205 = icmp ne i64 %204, 6
  %206 = or i1 %166, %205
  br i1 %206, label %207, label %245
207:
  %208 = inttoptr i64 %152 to ptr
  %209 = load i32, ptr %208, align 4
  %210 = icmp ult i32 %209, 2
  br i1 %210, label %249, label %211
211:
  %212 = and i64 %45, 7
  %213 = icmp eq i64 %212, 4
  br i1 %213, label %214, label %228
214:
  %215 = inttoptr i64 %156 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = and i32 %216, 1
  %218 = icmp eq i32 %217, 0
  br i1 %218, label %228, label %219
219:
  %220 = xor i32 %216, %209
  %221 = icmp ult i32 %220, 2
  br i1 %221, label %222, label %249
222:
  %223 = add nsw i64 %152, 8
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = and i32 %225, 1
  %227 = icmp eq i32 %226, 0
  br i1 %227, label %245, label %249
228:
  %229 = add nsw i64 %162, 8
  %230 = inttoptr i64 %229 to ptr
  %231 = load i32, ptr %230, align 4
  %232 = zext i32 %231 to i64
  %233 = and i32 %231, 1
  %234 = icmp ne i32 %233, 0
  %235 = and i64 %232, 255
  %236 = icmp eq i64 %235, 10
  %237 = or i1 %234, %236
  br i1 %237, label %249, label %238
238:
  %239 = and i32 %231, 2
  %240 = icmp eq i32 %239, 0
  %241 = select i1 %240, i64 4, i64 254
  %242 = and i64 %241, %232
  %243 = icmp ne i64 %242, 6
  %244 = or i1 %167, %243
  br i1 %244, label %249, label %245
245:
  %246 = load i64, ptr %13, align 8
  %247 = or i64 %246, 1
  store i64 %247, ptr %13, align 8
  %248 = load i64, ptr %19, align 8
  br label %249
249:
  %250 = phi i64 [ %134, %133 ], [ %140, %228 ], [ %140, %238 ], [ %140, %207 ], [ %140, %219 ], [ %140, %145 ], [ %140, %222 ], [ %140, %245 ], [ %140, %135 ]
  %251 = phi i64 [ %131, %133 ], [ %131, %228 ], [ %131, %238 ], [ %131, %207 ], [ %131, %219 ], [ %131, %145 ], [ %131, %222 ], [ %248, %245 ], [ %131, %135 ]
  %252 = phi i1 [ false, %133 ], [ true, %228 ], [ true, %238 ], [ true, %207 ], [ true, %219 ], [ true, %145 ], [ true, %222 ], [ true, %245 ], [ false, %135 ]
  %253 = add nsw i64 %251, %132
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = zext nneg i32 %256 to i64
  %258 = add nsw i64 %251, %250
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = lshr i32 %260, 1
  %262 = icmp eq i32 %256, %261
  br i1 %262, label %266, label %263
263:
  %264 = zext nneg i32 %261 to i64
  %265 = sub nsw i64 %257, %264
  br label %703
266:
  br i1 %252, label %267, label %275
267:
  %268 = add i64 %253, 4
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = add i64 %258, 4
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp eq i32 %270, %273
  br i1 %274, label %1398, label %289
275:
  %276 = add nsw i64 %253, 8
  %277 = add nsw i64 %258, 8
  br label %331
278:
  %279 = sub nsw i64 %44, %45
  br label %703
280:
  %281 = shl i64 %351, 2
  %282 = add i64 %281, %276
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = add i64 %281, %277
  %286 = inttoptr i64 %285 to ptr
  %287 = load i32, ptr %286, align 4
  %288 = icmp eq i32 %284, %287
  br i1 %288, label %1398, label %289
289:
  %290 = phi i32 [ %284, %280 ], [ %270, %267 ]
  %291 = phi i32 [ %287, %280 ], [ %273, %267 ]
  %292 = zext i32 %291 to i64
  %293 = zext i32 %290 to i64
  br label %43
294:
  %295 = icmp samesign ult i64 %74, 7
  br i1 %295, label %296, label %299
296:
  %297 = getelementptr inbounds nuw i64, ptr @1, i64 %74
  %298 = load i64, ptr %297, align 8
  br label %299
299:
  %300 = phi i64 [ %298, %296 ], [ 2, %93 ], [ 0, %294 ]
  %301 = icmp eq i64 %94, %300
  br i1 %301, label %104, label %96
302:
  %303 = icmp samesign ult i64 %74, 7
  br i1 %303, label %304, label %307
304:
  %305 = getelementptr inbounds nuw i64, ptr @0, i64 %74
  %306 = load i64, ptr %305, align 8
  br label %307
307:
  %308 = phi i64 [ %306, %304 ], [ -2, %102 ], [ 0, %302 ]
  %309 = add nsw i64 %308, %103
  br label %703
310:
  %311 = shl nuw i64 %45, 32
  %312 = ashr i64 %311, 33
  br label %328
313:
  %314 = load i64, ptr %19, align 8
  %315 = add i64 %314, 200
  %316 = inttoptr i64 %315 to ptr
  %317 = load i64, ptr %316, align 8
  %318 = lshr i64 %45, 8
  %319 = xor i64 %318, -1
  %320 = shl nsw i64 %319, 3
  %321 = add i64 %317, %320
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add nsw i64 %323, 40
  %325 = inttoptr i64 %324 to ptr
  %326 = load i32, ptr %325, align 4
  %327 = sext i32 %326 to i64
  br label %328
328:
  %329 = phi i64 [ %312, %310 ], [ %327, %313 ]
  %330 = sub nsw i64 %125, %329
  br label %703
331:
  %332 = phi i64 [ 0, %275 ], [ %348, %347 ]
  %333 = shl nsw i64 %332, 2
  %334 = add nsw i64 %333, %276
  %335 = add nsw i64 %333, %277
  %336 = inttoptr i64 %334 to ptr
  %337 = load <8 x i32>, ptr %336, align 4
  %338 = inttoptr i64 %335 to ptr
  %339 = load <8 x i32>, ptr %338, align 4
  %340 = icmp ne <8 x i32> %337, %339
  %341 = bitcast <8 x i1> %340 to i8
  %342 = icmp eq i8 %341, 0
  br i1 %342, label %347, label %343
343:
  %344 = tail call i8 @llvm.cttz.i8(i8 %341, i1 true)
  %345 = zext nneg i8 %344 to i64
  %346 = or disjoint i64 %332, %345
  br label %350
347:
  %348 = add nuw nsw i64 %332, 8
  %349 = icmp samesign ult i64 %348, %257
  br i1 %349, label %331, label %350
350:
  %351 = phi i64 [ %346, %343 ], [ %348, %347 ]
  %352 = icmp slt i64 %351, %257
  br i1 %352, label %280, label %278
353:
  %354 = shl nuw i64 %37, 32
  %355 = or disjoint i64 %354, %29
  %356 = xor i64 %355, -7046029254386353131
  %357 = zext i64 %356 to i128
  %358 = mul nuw i128 %357, 15485907386658061761
  %359 = lshr i128 %358, 64
  %360 = xor i128 %359, %358
  %361 = trunc i128 %360 to i64
  %362 = and i64 %361, 262128
  %363 = add nsw i64 %362, %20
  %364 = add i64 %363, 8
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = inttoptr i64 %363 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = and i64 %366, 4294967295
  %370 = icmp ne i64 %368, %355
  %371 = icmp ne i64 %369, 82
  %372 = or i1 %370, %371
  %373 = lshr i64 %366, 32
  %374 = icmp eq i64 %373, 0
  %375 = or i1 %374, %372
  br i1 %375, label %376, label %700
376:
  %377 = icmp eq i32 %28, %36
  br i1 %377, label %693, label %378
378:
  %379 = phi i64 [ %628, %624 ], [ %29, %376 ]
  %380 = phi i64 [ %627, %624 ], [ %37, %376 ]
  %381 = and i64 %379, 1
  %382 = and i64 %381, %380
  %383 = icmp eq i64 %382, 0
  br i1 %383, label %390, label %384
384:
  %385 = shl nuw i64 %379, 32
  %386 = ashr i64 %385, 33
  %387 = shl nuw i64 %380, 32
  %388 = ashr i64 %387, 33
  %389 = sub nsw i64 %386, %388
  br label %688
390:
  %391 = icmp ne i64 %381, 0
  %392 = and i64 %379, 255
  %393 = icmp eq i64 %392, 10
  %394 = or i1 %391, %393
  %395 = and i64 %379, 2
  %396 = icmp eq i64 %395, 0
  %397 = select i1 %396, i64 4, i64 255
  %398 = and i64 %397, %379
  %399 = select i1 %394, i64 1, i64 %398
  %400 = and i64 %380, 1
  %401 = icmp ne i64 %400, 0
  %402 = and i64 %380, 255
  %403 = icmp eq i64 %402, 10
  %404 = or i1 %401, %403
  %405 = and i64 %380, 2
  %406 = icmp eq i64 %405, 0
  %407 = select i1 %406, i64 4, i64 255
  %408 = and i64 %407, %380
  %409 = select i1 %404, i64 1, i64 %408
  %410 = icmp ne i64 %399, %409
  %411 = icmp eq i64 %399, 1
  %412 = or i1 %411, %410
  br i1 %412, label %413, label %461
413:
  %414 = icmp eq i64 %399, %409
  %415 = icmp eq i64 %399, 14
  %416 = or i1 %415, %414
  %417 = icmp eq i64 %409, 14
  %418 = or i1 %417, %416
  br i1 %418, label %422, label %419
419:
  %420 = load i64, ptr %13, align 8
  %421 = or i64 %420, 1
  store i64 %421, ptr %13, align 8
  br label %422
422:
  br i1 %411, label %428, label %423
423:
  %424 = icmp samesign ult i64 %399, 7
  br i1 %424, label %425, label %428
425:
  %426 = getelementptr inbounds nuw i64, ptr @1, i64 %399
  %427 = load i64, ptr %426, align 8
  br label %428
428:
  %429 = phi i64 [ %427, %425 ], [ 2, %422 ], [ 0, %423 ]
  %430 = icmp eq i64 %409, 1
  br i1 %430, label %634, label %629
431:
  br i1 %411, label %437, label %432
432:
  %433 = icmp samesign ult i64 %399, 7
  br i1 %433, label %434, label %437
434:
  %435 = getelementptr inbounds nuw i64, ptr @1, i64 %399
  %436 = load i64, ptr %435, align 8
  br label %437
437:
  %438 = phi i64 [ %436, %434 ], [ 2, %431 ], [ 0, %432 ]
  br i1 %430, label %642, label %637
439:
  br i1 %411, label %458, label %461
440:
  %441 = shl nuw i64 %379, 32
  %442 = ashr i64 %441, 33
  br label %459
443:
  %444 = load i64, ptr %19, align 8
  %445 = add i64 %444, 200
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = lshr i64 %379, 8
  %449 = xor i64 %448, -1
  %450 = shl nsw i64 %449, 3
  %451 = add i64 %447, %450
  %452 = inttoptr i64 %451 to ptr
  %453 = load i64, ptr %452, align 8
  %454 = add nsw i64 %453, 40
  %455 = inttoptr i64 %454 to ptr
  %456 = load i32, ptr %455, align 4
  %457 = sext i32 %456 to i64
  br label %459
458:
  br i1 %391, label %440, label %443
459:
  %460 = phi i64 [ %442, %440 ], [ %457, %443 ]
  br i1 %401, label %645, label %648
461:
  br i1 %396, label %464, label %462
462:
  %463 = sub nsw i64 %379, %380
  br label %688
464:
  %465 = icmp eq i64 %399, 4
  %466 = load i64, ptr %19, align 8
  %467 = shl nuw nsw i64 %379, 1
  br i1 %465, label %470, label %468
468:
  %469 = shl nuw nsw i64 %380, 1
  br label %584
470:
  %471 = add i64 %466, 4
  %472 = add i64 %471, %467
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = shl nuw nsw i64 %380, 1
  %476 = add i64 %471, %475
  %477 = inttoptr i64 %476 to ptr
  %478 = load i32, ptr %477, align 4
  %479 = icmp eq i32 %474, %478
  br i1 %479, label %584, label %480
480:
  %481 = add nsw i64 %466, %467
  %482 = add i64 %481, 4
  %483 = inttoptr i64 %482 to ptr
  %484 = load i32, ptr %483, align 4
  %485 = zext i32 %484 to i64
  %486 = shl nuw nsw i64 %485, 1
  %487 = add nsw i64 %486, %466
  %488 = add i64 %487, 4
  %489 = inttoptr i64 %488 to ptr
  %490 = load i32, ptr %489, align 4
  %491 = add nsw i64 %466, %475
  %492 = add i64 %491, 4
  %493 = inttoptr i64 %492 to ptr
  %494 = load i32, ptr %493, align 4
  %495 = zext i32 %494 to i64
  %496 = shl nuw nsw i64 %495, 1
  %497 = add nsw i64 %496, %466
  %498 = add i64 %497, 4
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = icmp eq i32 %500, 6
  %502 = icmp eq i32 %490, 6
  %503 = and i1 %502, %501
  br i1 %503, label %584, label %504
504:
  %505 = inttoptr i64 %497 to ptr
  %506 = load i32, ptr %505, align 4
  %507 = icmp ult i32 %506, 2
  br i1 %507, label %542, label %508
508:
  %509 = and i64 %379, 5
  %510 = icmp eq i64 %509, 4
  br i1 %510, label %511, label %525
511:
  %512 = inttoptr i64 %481 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = and i32 %513, 1
  %515 = icmp eq i32 %514, 0
  br i1 %515, label %525, label %516
516:
  %517 = xor i32 %513, %506
  %518 = icmp ult i32 %517, 2
  br i1 %518, label %519, label %542
519:
  %520 = add nsw i64 %497, 8
  %521 = inttoptr i64 %520 to ptr
  %522 = load i32, ptr %521, align 4
  %523 = and i32 %522, 1
  %524 = icmp eq i32 %523, 0
  br i1 %524, label %580, label %542
525:
  %526 = add nsw i64 %487, 8
  %527 = inttoptr i64 %526 to ptr
  %528 = load i32, ptr %527, align 4
  %529 = zext i32 %528 to i64
  %530 = and i32 %528, 1
  %531 = icmp ne i32 %530, 0
  %532 = and i64 %529, 255
  %533 = icmp eq i64 %532, 10
  %534 = or i1 %531, %533
  br i1 %534, label %542, label %535
535:
  %536 = and i32 %528, 2
  %537 = icmp eq i32 %536, 0
  %538 = select i1 %537, i64 4, i64 254
  %539 = and i64 %538, %529
  %540 = icmp ne i64 %539, 6
  %541 = or i1 %501, %540
  br i1 %541, label %542, label %580
542:
  %543 = inttoptr i64 %487 to ptr
  %544 = load i32, ptr %543, align 4
  %545 = icmp ult i32 %544, 2
  br i1 %545, label %584, label %546
546:
  %547 = and i64 %380, 7
  %548 = icmp eq i64 %547, 4
  br i1 %548, label %549, label %563
549:
  %550 = inttoptr i64 %491 to ptr
  %551 = load i32, ptr %550, align 4
  %552 = and i32 %551, 1
  %553 = icmp eq i32 %552, 0
  br i1 %553, label %563, label %554
554:
  %555 = xor i32 %551, %544
  %556 = icmp ult i32 %555, 2
  br i1 %556, label %557, label %584
557:
  %558 = add nsw i64 %487, 8
  %559 = inttoptr i64 %558 to ptr
  %560 = load i32, ptr %559, align 4
  %561 = and i32 %560, 1
  %562 = icmp eq i32 %561, 0
  br i1 %562, label %580, label %584
563:
  %564 = add nsw i64 %497, 8
  %565 = inttoptr i64 %564 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = zext i32 %566 to i64
  %568 = and i32 %566, 1
  %569 = icmp ne i32 %568, 0
  %570 = and i64 %567, 255
  %571 = icmp eq i64 %570, 10
  %572 = or i1 %569, %571
  br i1 %572, label %584, label %573
573:
  %574 = and i32 %566, 2
  %575 = icmp eq i32 %574, 0
  %576 = select i1 %575, i64 4, i64 254
  %577 = and i64 %576, %567
  %578 = icmp ne i64 %577, 6
  %579 = or i1 %502, %578
  br i1 %579, label %584, label %580
580:
  %581 = load i64, ptr %13, align 8
  %582 = or i64 %581, 1
  store i64 %582, ptr %13, align 8
  %583 = load i64, ptr %19, align 8
  br label %584
584:
  %585 = phi i64 [ %469, %468 ], [ %475, %563 ], [ %475, %573 ], [ %475, %542 ], [ %475, %554 ], [ %475, %480 ], [ %475, %557 ], [ %475, %580 ], [ %475, %470 ]
  %586 = phi i64 [ %466, %468 ], [ %466, %563 ], [ %466, %573 ], [ %466, %542 ], [ %466, %554 ], [ %466, %480 ], [ %466, %557 ], [ %583, %580 ], [ %466, %470 ]
  %587 = phi i1 [ false, %468 ], [ true, %563 ], [ true, %573 ], [ true, %542 ], [ true, %554 ], [ true, %480 ], [ true, %557 ], [ true, %580 ], [ false, %470 ]
  %588 = add nsw i64 %586, %467
  %589 = inttoptr i64 %588 to ptr
  %590 = load i32, ptr %589, align 4
  %591 = lshr i32 %590, 1
  %592 = zext nneg i32 %591 to i64
  %593 = add nsw i64 %586, %585
  %594 = inttoptr i64 %593 to ptr
  %595 = load i32, ptr %594, align 4
  %596 = lshr i32 %595, 1
  %597 = icmp eq i32 %591, %596
  br i1 %597, label %601, label %598
598:
  %599 = zext nneg i32 %596 to i64
  %600 = sub nsw i64 %592, %599
  br label %688
601:
  br i1 %587, label %602, label %610
602:
  %603 = add i64 %588, 4
  %604 = inttoptr i64 %603 to ptr
  %605 = load i32, ptr %604, align 4
  %606 = add i64 %593, 4
  %607 = inttoptr i64 %606 to ptr
  %608 = load i32, ptr %607, align 4
  %609 = icmp eq i32 %605, %608
  br i1 %609, label %693, label %624
610:
  %611 = add nsw i64 %588, 8
  %612 = add nsw i64 %593, 8
  br label %666
613:
  %614 = sub nsw i64 %379, %380
  br label %688
615:
  %616 = shl i64 %686, 2
  %617 = add i64 %616, %611
  %618 = inttoptr i64 %617 to ptr
  %619 = load i32, ptr %618, align 4
  %620 = add i64 %616, %612
  %621 = inttoptr i64 %620 to ptr
  %622 = load i32, ptr %621, align 4
  %623 = icmp eq i32 %619, %622
  br i1 %623, label %693, label %624
624:
  %625 = phi i32 [ %619, %615 ], [ %605, %602 ]
  %626 = phi i32 [ %622, %615 ], [ %608, %602 ]
  %627 = zext i32 %626 to i64
  %628 = zext i32 %625 to i64
  br label %378
629:
  %630 = icmp samesign ult i64 %409, 7
  br i1 %630, label %631, label %634
631:
  %632 = getelementptr inbounds nuw i64, ptr @1, i64 %409
  %633 = load i64, ptr %632, align 8
  br label %634
634:
  %635 = phi i64 [ %633, %631 ], [ 2, %428 ], [ 0, %629 ]
  %636 = icmp eq i64 %429, %635
  br i1 %636, label %439, label %431
637:
  %638 = icmp samesign ult i64 %409, 7
  br i1 %638, label %639, label %642
639:
  %640 = getelementptr inbounds nuw i64, ptr @0, i64 %409
  %641 = load i64, ptr %640, align 8
  br label %642
642:
  %643 = phi i64 [ %641, %639 ], [ -2, %437 ], [ 0, %637 ]
  %644 = add nsw i64 %643, %438
  br label %688
645:
  %646 = shl nuw i64 %380, 32
  %647 = ashr i64 %646, 33
  br label %663
648:
  %649 = load i64, ptr %19, align 8
  %650 = add i64 %649, 200
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = lshr i64 %380, 8
  %654 = xor i64 %653, -1
  %655 = shl nsw i64 %654, 3
  %656 = add i64 %652, %655
  %657 = inttoptr i64 %656 to ptr
  %658 = load i64, ptr %657, align 8
  %659 = add nsw i64 %658, 40
  %660 = inttoptr i64 %659 to ptr
  %661 = load i32, ptr %660, align 4
  %662 = sext i32 %661 to i64
  br label %663
663:
  %664 = phi i64 [ %647, %645 ], [ %662, %648 ]
  %665 = sub nsw i64 %460, %664
  br label %688
666:
  %667 = phi i64 [ 0, %610 ], [ %683, %682 ]
  %668 = shl nsw i64 %667, 2
  %669 = add nsw i64 %668, %611
  %670 = add nsw i64 %668, %612
  %671 = inttoptr i64 %669 to ptr
  %672 = load <8 x i32>, ptr %671, align 4
  %673 = inttoptr i64 %670 to ptr
  %674 = load <8 x i32>, ptr %673, align 4
  %675 = icmp ne <8 x i32> %672, %674
  %676 = bitcast <8 x i1> %675 to i8
  %677 = icmp eq i8 %676, 0
  br i1 %677, label %682, label %678
678:
  %679 = tail call i8 @llvm.cttz.i8(i8 %676, i1 true)
  %680 = zext nneg i8 %679 to i64
  %681 = or disjoint i64 %667, %680
  br label %685
682:
  %683 = add nuw nsw i64 %667, 8
  %684 = icmp samesign ult i64 %683, %592
  br i1 %684, label %666, label %685
685:
  %686 = phi i64 [ %681, %678 ], [ %683, %682 ]
  %687 = icmp slt i64 %686, %592
  br i1 %687, label %615, label %613
688:
  %689 = phi i64 [ %389, %384 ], [ %644, %642 ], [ %665, %663 ], [ %463, %462 ], [ %600, %598 ], [ %614, %613 ]
  %690 = freeze i64 %689
  %691 = icmp slt i64 %690, 0
  %692 = select i1 %691, i64 258, i64 2
  br label %693
693:
  %694 = phi i64 [ 2, %376 ], [ %692, %688 ], [ 2, %615 ], [ 2, %602 ]
  %695 = load i64, ptr %13, align 8
  %696 = icmp eq i64 %695, 0
  br i1 %696, label %697, label %700
697:
  store i64 %355, ptr %367, align 8
  %698 = shl nuw nsw i64 %694, 32
  %699 = or disjoint i64 %698, 82
  store i64 %699, ptr %365, align 8
  br label %700
700:
  %701 = phi i64 [ %373, %353 ], [ %694, %697 ], [ %694, %693 ]
  %702 = icmp eq i64 %701, 258
  br i1 %702, label %706, label %1398
703:
  %704 = phi i64 [ %54, %49 ], [ %309, %307 ], [ %330, %328 ], [ %128, %127 ], [ %265, %263 ], [ %279, %278 ]
  %705 = icmp sgt i64 %704, -1
  br i1 %705, label %1398, label %706
706:
  %707 = add nsw i64 %23, -1
  %708 = shl i64 %707, 2
  %709 = add i64 %708, %2
  %710 = inttoptr i64 %709 to ptr
  %711 = load i32, ptr %710, align 4
  store i32 %711, ptr %27, align 4
  %712 = icmp sgt i64 %707, %31
  br i1 %712, label %713, label %1398
713:
  %714 = phi i64 [ %1394, %1388 ], [ %25, %706 ]
  %715 = phi i64 [ %1389, %1388 ], [ %707, %706 ]
  %716 = add i64 %21, %714
  %717 = inttoptr i64 %716 to ptr
  %718 = load i32, ptr %717, align 4
  %719 = zext i32 %718 to i64
  %720 = or i64 %719, %29
  %721 = and i64 %720, 3
  %722 = icmp eq i64 %721, 0
  br i1 %722, label %1035, label %723
723:
  %724 = icmp eq i32 %28, %718
  br i1 %724, label %1398, label %725
725:
  %726 = phi i64 [ %975, %971 ], [ %719, %723 ]
  %727 = phi i64 [ %974, %971 ], [ %29, %723 ]
  %728 = and i64 %726, 1
  %729 = and i64 %728, %727
  %730 = icmp eq i64 %729, 0
  br i1 %730, label %737, label %731
731:
  %732 = shl nuw i64 %727, 32
  %733 = ashr i64 %732, 33
  %734 = shl nuw i64 %726, 32
  %735 = ashr i64 %734, 33
  %736 = sub nsw i64 %733, %735
  br label %1385
737:
  %738 = and i64 %727, 1
  %739 = icmp ne i64 %738, 0
  %740 = and i64 %727, 255
  %741 = icmp eq i64 %740, 10
  %742 = or i1 %739, %741
  %743 = and i64 %727, 2
  %744 = icmp eq i64 %743, 0
  %745 = select i1 %744, i64 4, i64 255
  %746 = and i64 %745, %727
  %747 = select i1 %742, i64 1, i64 %746
  %748 = icmp ne i64 %728, 0
  %749 = and i64 %726, 255
  %750 = icmp eq i64 %749, 10
  %751 = or i1 %748, %750
  %752 = and i64 %726, 2
  %753 = icmp eq i64 %752, 0
  %754 = select i1 %753, i64 4, i64 255
  %755 = and i64 %754, %726
  %756 = select i1 %751, i64 1, i64 %755
  %757 = icmp ne i64 %747, %756
  %758 = icmp eq i64 %747, 1
  %759 = or i1 %757, %758
  br i1 %759, label %760, label %808
760:
  %761 = icmp eq i64 %747, %756
  %762 = icmp eq i64 %747, 14
  %763 = or i1 %761, %762
  %764 = icmp eq i64 %756, 14
  %765 = or i1 %764, %763
  br i1 %765, label %769, label %766
766:
  %767 = load i64, ptr %13, align 8
  %768 = or i64 %767, 1
  store i64 %768, ptr %13, align 8
  br label %769
769:
  br i1 %758, label %775, label %770
770:
  %771 = icmp samesign ult i64 %747, 7
  br i1 %771, label %772, label %775
772:
  %773 = getelementptr inbounds nuw i64, ptr @1, i64 %747
  %774 = load i64, ptr %773, align 8
  br label %775
775:
  %776 = phi i64 [ %774, %772 ], [ 2, %769 ], [ 0, %770 ]
  %777 = icmp eq i64 %756, 1
  br i1 %777, label %981, label %976
778:
  br i1 %758, label %784, label %779
779:
  %780 = icmp samesign ult i64 %747, 7
  br i1 %780, label %781, label %784
781:
  %782 = getelementptr inbounds nuw i64, ptr @1, i64 %747
  %783 = load i64, ptr %782, align 8
  br label %784
784:
  %785 = phi i64 [ %783, %781 ], [ 2, %778 ], [ 0, %779 ]
  br i1 %777, label %989, label %984
786:
  br i1 %758, label %805, label %808
787:
  %788 = shl nuw i64 %727, 32
  %789 = ashr i64 %788, 33
  br label %806
790:
  %791 = load i64, ptr %19, align 8
  %792 = add i64 %791, 200
  %793 = inttoptr i64 %792 to ptr
  %794 = load i64, ptr %793, align 8
  %795 = lshr i64 %727, 8
  %796 = xor i64 %795, -1
  %797 = shl nsw i64 %796, 3
  %798 = add i64 %794, %797
  %799 = inttoptr i64 %798 to ptr
  %800 = load i64, ptr %799, align 8
  %801 = add nsw i64 %800, 40
  %802 = inttoptr i64 %801 to ptr
  %803 = load i32, ptr %802, align 4
  %804 = sext i32 %803 to i64
  br label %806
805:
  br i1 %739, label %787, label %790
806:
  %807 = phi i64 [ %789, %787 ], [ %804, %790 ]
  br i1 %748, label %992, label %995
808:
  br i1 %744, label %811, label %809
809:
  %810 = sub nsw i64 %727, %726
  br label %1385
811:
  %812 = icmp eq i64 %747, 4
  %813 = load i64, ptr %19, align 8
  %814 = shl nuw nsw i64 %727, 1
  br i1 %812, label %817, label %815
815:
  %816 = shl nuw nsw i64 %726, 1
  br label %931
817:
  %818 = add i64 %813, 4
  %819 = add i64 %818, %814
  %820 = inttoptr i64 %819 to ptr
  %821 = load i32, ptr %820, align 4
  %822 = shl nuw nsw i64 %726, 1
  %823 = add i64 %818, %822
  %824 = inttoptr i64 %823 to ptr
  %825 = load i32, ptr %824, align 4
  %826 = icmp eq i32 %821, %825
  br i1 %826, label %931, label %827
827:
  %828 = add nsw i64 %813, %814
  %829 = add i64 %828, 4
  %830 = inttoptr i64 %829 to ptr
  %831 = load i32, ptr %830, align 4
  %832 = zext i32 %831 to i64
  %833 = shl nuw nsw i64 %832, 1
  %834 = add nsw i64 %833, %813
  %835 = add i64 %834, 4
  %836 = inttoptr i64 %835 to ptr
  %837 = load i32, ptr %836, align 4
  %838 = add nsw i64 %813, %822
  %839 = add i64 %838, 4
  %840 = inttoptr i64 %839 to ptr
  %841 = load i32, ptr %840, align 4
  %842 = zext i32 %841 to i64
  %843 = shl nuw nsw i64 %842, 1
  %844 = add nsw i64 %843, %813
  %845 = add i64 %844, 4
  %846 = inttoptr i64 %845 to ptr
  %847 = load i32, ptr %846, align 4
  %848 = icmp eq i32 %847, 6
  %849 = icmp eq i32 %837, 6
  %850 = and i1 %849, %848
  br i1 %850, label %931, label %851
851:
  %852 = inttoptr i64 %844 to ptr
  %853 = load i32, ptr %852, align 4
  %854 = icmp ult i32 %853, 2
  br i1 %854, label %889, label %855
855:
  %856 = and i64 %727, 5
  %857 = icmp eq i64 %856, 4
  br i1 %857, label %858, label %872
858:
  %859 = inttoptr i64 %828 to ptr
  %860 = load i32, ptr %859, align 4
  %861 = and i32 %860, 1
  %862 = icmp eq i32 %861, 0
  br i1 %862, label %872, label %863
863:
  %864 = xor i32 %860, %853
  %865 = icmp ult i32 %864, 2
  br i1 %865, label %866, label %889
866:
  %867 = add nsw i64 %844, 8
  %868 = inttoptr i64 %867 to ptr
  %869 = load i32, ptr %868, align 4
  %870 = and i32 %869, 1
  %871 = icmp eq i32 %870, 0
  br i1 %871, label %927, label %889
872:
  %873 = add nsw i64 %834, 8
  %874 = inttoptr i64 %873 to ptr
  %875 = load i32, ptr %874, align 4
  %876 = zext i32 %875 to i64
  %877 = and i32 %875, 1
  %878 = icmp ne i32 %877, 0
  %879 = and i64 %876, 255
  %880 = icmp eq i64 %879, 10
  %881 = or i1 %878, %880
  br i1 %881, label %889, label %882
882:
  %883 = and i32 %875, 2
  %884 = icmp eq i32 %883, 0
  %885 = select i1 %884, i64 4, i64 254
  %886 = and i64 %885, %876
  %887 = icmp ne i64 %886, 6
  %888 = or i1 %848, %887
  br i1 %888, label %889, label %927
889:
  %890 = inttoptr i64 %834 to ptr
  %891 = load i32, ptr %890, align 4
  %892 = icmp ult i32 %891, 2
  br i1 %892, label %931, label %893
893:
  %894 = and i64 %726, 7
  %895 = icmp eq i64 %894, 4
  br i1 %895, label %896, label %910
896:
  %897 = inttoptr i64 %838 to ptr
  %898 = load i32, ptr %897, align 4
  %899 = and i32 %898, 1
  %900 = icmp eq i32 %899, 0
  br i1 %900, label %910, label %901
901:
  %902 = xor i32 %898, %891
  %903 = icmp ult i32 %902, 2
  br i1 %903, label %904, label %931
904:
  %905 = add nsw i64 %834, 8
  %906 = inttoptr i64 %905 to ptr
  %907 = load i32, ptr %906, align 4
  %908 = and i32 %907, 1
  %909 = icmp eq i32 %908, 0
  br i1 %909, label %927, label %931
910:
  %911 = add nsw i64 %844, 8
  %912 = inttoptr i64 %911 to ptr
  %913 = load i32, ptr %912, align 4
  %914 = zext i32 %913 to i64
  %915 = and i32 %913, 1
  %916 = icmp ne i32 %915, 0
  %917 = and i64 %914, 255
  %918 = icmp eq i64 %917, 10
  %919 = or i1 %916, %918
  br i1 %919, label %931, label %920
920:
  %921 = and i32 %913, 2
  %922 = icmp eq i32 %921, 0
  %923 = select i1 %922, i64 4, i64 254
  %924 = and i64 %923, %914
  %925 = icmp ne i64 %924, 6
  %926 = or i1 %849, %925
  br i1 %926, label %931, label %927
927:
  %928 = load i64, ptr %13, align 8
  %929 = or i64 %928, 1
  store i64 %929, ptr %13, align 8
  %930 = load i64, ptr %19, align 8
  br label %931
931:
  %932 = phi i64 [ %816, %815 ], [ %822, %910 ], [ %822, %920 ], [ %822, %889 ], [ %822, %901 ], [ %822, %827 ], [ %822, %904 ], [ %822, %927 ], [ %822, %817 ]
  %933 = phi i64 [ %813, %815 ], [ %813, %910 ], [ %813, %920 ], [ %813, %889 ], [ %813, %901 ], [ %813, %827 ], [ %813, %904 ], [ %930, %927 ], [ %813, %817 ]
  %934 = phi i1 [ false, %815 ], [ true, %910 ], [ true, %920 ], [ true, %889 ], [ true, %901 ], [ true, %827 ], [ true, %904 ], [ true, %927 ], [ false, %817 ]
  %935 = add nsw i64 %933, %814
  %936 = inttoptr i64 %935 to ptr
  %937 = load i32, ptr %936, align 4
  %938 = lshr i32 %937, 1
  %939 = zext nneg i32 %938 to i64
  %940 = add nsw i64 %933, %932
  %941 = inttoptr i64 %940 to ptr
  %942 = load i32, ptr %941, align 4
  %943 = lshr i32 %942, 1
  %944 = icmp eq i32 %938, %943
  br i1 %944, label %948, label %945
945:
  %946 = zext nneg i32 %943 to i64
  %947 = sub nsw i64 %939, %946
  br label %1385
948:
  br i1 %934, label %949, label %957
949:
  %950 = add i64 %935, 4
  %951 = inttoptr i64 %950 to ptr
  %952 = load i32, ptr %951, align 4
  %953 = add i64 %940, 4
  %954 = inttoptr i64 %953 to ptr
  %955 = load i32, ptr %954, align 4
  %956 = icmp eq i32 %952, %955
  br i1 %956, label %1398, label %971
957:
  %958 = add nsw i64 %935, 8
  %959 = add nsw i64 %940, 8
  br label %1013
960:
  %961 = sub nsw i64 %727, %726
  br label %1385
962:
  %963 = shl i64 %1033, 2
  %964 = add i64 %963, %958
  %965 = inttoptr i64 %964 to ptr
  %966 = load i32, ptr %965, align 4
  %967 = add i64 %963, %959
  %968 = inttoptr i64 %967 to ptr
  %969 = load i32, ptr %968, align 4
  %970 = icmp eq i32 %966, %969
  br i1 %970, label %1398, label %971
971:
  %972 = phi i32 [ %969, %962 ], [ %955, %949 ]
  %973 = phi i32 [ %966, %962 ], [ %952, %949 ]
  %974 = zext i32 %973 to i64
  %975 = zext i32 %972 to i64
  br label %725
976:
  %977 = icmp samesign ult i64 %756, 7
  br i1 %977, label %978, label %981
978:
  %979 = getelementptr inbounds nuw i64, ptr @1, i64 %756
  %980 = load i64, ptr %979, align 8
  br label %981
981:
  %982 = phi i64 [ %980, %978 ], [ 2, %775 ], [ 0, %976 ]
  %983 = icmp eq i64 %776, %982
  br i1 %983, label %786, label %778
984:
  %985 = icmp samesign ult i64 %756, 7
  br i1 %985, label %986, label %989
986:
  %987 = getelementptr inbounds nuw i64, ptr @0, i64 %756
  %988 = load i64, ptr %987, align 8
  br label %989
989:
  %990 = phi i64 [ %988, %986 ], [ -2, %784 ], [ 0, %984 ]
  %991 = add nsw i64 %990, %785
  br label %1385
992:
  %993 = shl nuw i64 %726, 32
  %994 = ashr i64 %993, 33
  br label %1010
995:
  %996 = load i64, ptr %19, align 8
  %997 = add i64 %996, 200
  %998 = inttoptr i64 %997 to ptr
  %999 = load i64, ptr %998, align 8
  %1000 = lshr i64 %726, 8
  %1001 = xor i64 %1000, -1
  %1002 = shl nsw i64 %1001, 3
  %1003 = add i64 %999, %1002
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add nsw i64 %1005, 40
  %1007 = inttoptr i64 %1006 to ptr
  %1008 = load i32, ptr %1007, align 4
  %1009 = sext i32 %1008 to i64
  br label %1010
1010:
  %1011 = phi i64 [ %994, %992 ], [ %1009, %995 ]
  %1012 = sub nsw i64 %807, %1011
  br label %1385
1013:
  %1014 = phi i64 [ 0, %957 ], [ %1030, %1029 ]
  %1015 = shl nsw i64 %1014, 2
  %1016 = add nsw i64 %1015, %958
  %1017 = add nsw i64 %1015, %959
  %1018 = inttoptr i64 %1016 to ptr
  %1019 = load <8 x i32>, ptr %1018, align 4
  %1020 = inttoptr i64 %1017 to ptr
  %1021 = load <8 x i32>, ptr %1020, align 4
  %1022 = icmp ne <8 x i32> %1019, %1021
  %1023 = bitcast <8 x i1> %1022 to i8
  %1024 = icmp eq i8 %1023, 0
  br i1 %1024, label %1029, label %1025
1025:
  %1026 = tail call i8 @llvm.cttz.i8(i8 %1023, i1 true)
  %1027 = zext nneg i8 %1026 to i64
  %1028 = or disjoint i64 %1014, %1027
  br label %1032
1029:
  %1030 = add nuw nsw i64 %1014, 8
  %1031 = icmp samesign ult i64 %1030, %939
  br i1 %1031, label %1013, label %1032
1032:
  %1033 = phi i64 [ %1028, %1025 ], [ %1030, %1029 ]
  %1034 = icmp slt i64 %1033, %939
  br i1 %1034, label %962, label %960
1035:
  %1036 = shl nuw i64 %719, 32
  %1037 = or disjoint i64 %1036, %29
  %1038 = xor i64 %1037, -7046029254386353131
  %1039 = zext i64 %1038 to i128
  %1040 = mul nuw i128 %1039, 15485907386658061761
  %1041 = lshr i128 %1040, 64
  %1042 = xor i128 %1041, %1040
  %1043 = trunc i128 %1042 to i64
  %1044 = and i64 %1043, 262128
  %1045 = add nsw i64 %1044, %20
  %1046 = add i64 %1045, 8
  %1047 = inttoptr i64 %1046 to ptr
  %1048 = load i64, ptr %1047, align 8
  %1049 = inttoptr i64 %1045 to ptr
  %1050 = load i64, ptr %1049, align 8
  %1051 = and i64 %1048, 4294967295
  %1052 = icmp ne i64 %1050, %1037
  %1053 = icmp ne i64 %1051, 82
  %1054 = or i1 %1052, %1053
  %1055 = lshr i64 %1048, 32
  %1056 = icmp eq i64 %1055, 0
  %1057 = or i1 %1056, %1054
  br i1 %1057, label %1058, label %1382
1058:
  %1059 = icmp eq i32 %28, %718
  br i1 %1059, label %1375, label %1060
1060:
  %1061 = phi i64 [ %1310, %1306 ], [ %719, %1058 ]
  %1062 = phi i64 [ %1309, %1306 ], [ %29, %1058 ]
  %1063 = and i64 %1061, 1
  %1064 = and i64 %1063, %1062
  %1065 = icmp eq i64 %1064, 0
  br i1 %1065, label %1072, label %1066
1066:
  %1067 = shl nuw i64 %1062, 32
  %1068 = ashr i64 %1067, 33
  %1069 = shl nuw i64 %1061, 32
  %1070 = ashr i64 %1069, 33
  %1071 = sub nsw i64 %1068, %1070
  br label %1370
1072:
  %1073 = and i64 %1062, 1
  %1074 = icmp ne i64 %1073, 0
  %1075 = and i64 %1062, 255
  %1076 = icmp eq i64 %1075, 10
  %1077 = or i1 %1074, %1076
  %1078 = and i64 %1062, 2
  %1079 = icmp eq i64 %1078, 0
  %1080 = select i1 %1079, i64 4, i64 255
  %1081 = and i64 %1080, %1062
  %1082 = select i1 %1077, i64 1, i64 %1081
  %1083 = icmp ne i64 %1063, 0
  %1084 = and i64 %1061, 255
  %1085 = icmp eq i64 %1084, 10
  %1086 = or i1 %1083, %1085
  %1087 = and i64 %1061, 2
  %1088 = icmp eq i64 %1087, 0
  %1089 = select i1 %1088, i64 4, i64 255
  %1090 = and i64 %1089, %1061
  %1091 = select i1 %1086, i64 1, i64 %1090
  %1092 = icmp ne i64 %1082, %1091
  %1093 = icmp eq i64 %1082, 1
  %1094 = or i1 %1092, %1093
  br i1 %1094, label %1095, label %1143
1095:
  %1096 = icmp eq i64 %1082, %1091
  %1097 = icmp eq i64 %1082, 14
  %1098 = or i1 %1096, %1097
  %1099 = icmp eq i64 %1091, 14
  %1100 = or i1 %1099, %1098
  br i1 %1100, label %1104, label %1101
1101:
  %1102 = load i64, ptr %13, align 8
  %1103 = or i64 %1102, 1
  store i64 %1103, ptr %13, align 8
  br label %1104
1104:
  br i1 %1093, label %1110, label %1105
1105:
  %1106 = icmp samesign ult i64 %1082, 7
  br i1 %1106, label %1107, label %1110
1107:
  %1108 = getelementptr inbounds nuw i64, ptr @1, i64 %1082
  %1109 = load i64, ptr %1108, align 8
  br label %1110
1110:
  %1111 = phi i64 [ %1109, %1107 ], [ 2, %1104 ], [ 0, %1105 ]
  %1112 = icmp eq i64 %1091, 1
  br i1 %1112, label %1316, label %1311
1113:
  br i1 %1093, label %1119, label %1114
1114:
  %1115 = icmp samesign ult i64 %1082, 7
  br i1 %1115, label %1116, label %1119
1116:
  %1117 = getelementptr inbounds nuw i64, ptr @1, i64 %1082
  %1118 = load i64, ptr %1117, align 8
  br label %1119
1119:
  %1120 = phi i64 [ %1118, %1116 ], [ 2, %1113 ], [ 0, %1114 ]
  br i1 %1112, label %1324, label %1319
1121:
  br i1 %1093, label %1140, label %1143
1122:
  %1123 = shl nuw i64 %1062, 32
  %1124 = ashr i64 %1123, 33
  br label %1141
1125:
  %1126 = load i64, ptr %19, align 8
  %1127 = add i64 %1126, 200
  %1128 = inttoptr i64 %1127 to ptr
  %1129 = load i64, ptr %1128, align 8
  %1130 = lshr i64 %1062, 8
  %1131 = xor i64 %1130, -1
  %1132 = shl nsw i64 %1131, 3
  %1133 = add i64 %1129, %1132
  %1134 = inttoptr i64 %1133 to ptr
  %1135 = load i64, ptr %1134, align 8
  %1136 = add nsw i64 %1135, 40
  %1137 = inttoptr i64 %1136 to ptr
  %1138 = load i32, ptr %1137, align 4
  %1139 = sext i32 %1138 to i64
  br label %1141
1140:
  br i1 %1074, label %1122, label %1125
1141:
  %1142 = phi i64 [ %1124, %1122 ], [ %1139, %1125 ]
  br i1 %1083, label %1327, label %1330
1143:
  br i1 %1079, label %1146, label %1144
1144:
  %1145 = sub nsw i64 %1062, %1061
  br label %1370
1146:
  %1147 = icmp eq i64 %1082, 4
  %1148 = load i64, ptr %19, align 8
  %1149 = shl nuw nsw i64 %1062, 1
  br i1 %1147, label %1152, label %1150
1150:
  %1151 = shl nuw nsw i64 %1061, 1
  br label %1266
1152:
  %1153 = add i64 %1148, 4
  %1154 = add i64 %1153, %1149
  %1155 = inttoptr i64 %1154 to ptr
  %1156 = load i32, ptr %1155, align 4
  %1157 = shl nuw nsw i64 %1061, 1
  %1158 = add i64 %1153, %1157
  %1159 = inttoptr i64 %1158 to ptr
  %1160 = load i32, ptr %1159, align 4
  %1161 = icmp eq i32 %1156, %1160
  br i1 %1161, label %1266, label %1162
1162:
  %1163 = add nsw i64 %1148, %1149
  %1164 = add i64 %1163, 4
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load i32, ptr %1165, align 4
  %1167 = zext i32 %1166 to i64
  %1168 = shl nuw nsw i64 %1167, 1
  %1169 = add nsw i64 %1168, %1148
  %1170 = add i64 %1169, 4
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load i32, ptr %1171, align 4
  %1173 = add nsw i64 %1148, %1157
  %1174 = add i64 %1173, 4
  %1175 = inttoptr i64 %1174 to ptr
  %1176 = load i32, ptr %1175, align 4
  %1177 = zext i32 %1176 to i64
  %1178 = shl nuw nsw i64 %1177, 1
  %1179 = add nsw i64 %1178, %1148
  %1180 = add i64 %1179, 4
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load i32, ptr %1181, align 4
  %1183 = icmp eq i32 %1182, 6
  %1184 = icmp eq i32 %1172, 6
  %1185 = and i1 %1184, %1183
  br i1 %1185, label %1266, label %1186
1186:
  %1187 = inttoptr i64 %1179 to ptr
  %1188 = load i32, ptr %1187, align 4
  %1189 = icmp ult i32 %1188, 2
  br i1 %1189, label %1224, label %1190
1190:
  %1191 = and i64 %1062, 5
  %1192 = icmp eq i64 %1191, 4
  br i1 %1192, label %1193, label %1207
1193:
  %1194 = inttoptr i64 %1163 to ptr
  %1195 = load i32, ptr %1194, align 4
  %1196 = and i32 %1195, 1
  %1197 = icmp eq i32 %1196, 0
  br i1 %1197, label %1207, label %1198
1198:
  %1199 = xor i32 %1195, %1188
  %1200 = icmp ult i32 %1199, 2
  br i1 %1200, label %1201, label %1224
1201:
  %1202 = add nsw i64 %1179, 8
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load i32, ptr %1203, align 4
  %1205 = and i32 %1204, 1
  %1206 = icmp eq i32 %1205, 0
  br i1 %1206, label %1262, label %1224
1207:
  %1208 = add nsw i64 %1169, 8
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i32, ptr %1209, align 4
  %1211 = zext i32 %1210 to i64
  %1212 = and i32 %1210, 1
  %1213 = icmp ne i32 %1212, 0
  %1214 = and i64 %1211, 255
  %1215 = icmp eq i64 %1214, 10
  %1216 = or i1 %1213, %1215
  br i1 %1216, label %1224, label %1217
1217:
  %1218 = and i32 %1210, 2
  %1219 = icmp eq i32 %1218, 0
  %1220 = select i1 %1219, i64 4, i64 254
  %1221 = and i64 %1220, %1211
  %1222 = icmp ne i64 %1221, 6
  %1223 = or i1 %1183, %1222
  br i1 %1223, label %1224, label %1262
1224:
  %1225 = inttoptr i64 %1169 to ptr
  %1226 = load i32, ptr %1225, align 4
  %1227 = icmp ult i32 %1226, 2
  br i1 %1227, label %1266, label %1228
1228:
  %1229 = and i64 %1061, 7
  %1230 = icmp eq i64 %1229, 4
  br i1 %1230, label %1231, label %1245
1231:
  %1232 = inttoptr i64 %1173 to ptr
  %1233 = load i32, ptr %1232, align 4
  %1234 = and i32 %1233, 1
  %1235 = icmp eq i32 %1234, 0
  br i1 %1235, label %1245, label %1236
1236:
  %1237 = xor i32 %1233, %1226
  %1238 = icmp ult i32 %1237, 2
  br i1 %1238, label %1239, label %1266
1239:
  %1240 = add nsw i64 %1169, 8
  %1241 = inttoptr i64 %1240 to ptr
  %1242 = load i32, ptr %1241, align 4
  %1243 = and i32 %1242, 1
  %1244 = icmp eq i32 %1243, 0
  br i1 %1244, label %1262, label %1266
1245:
  %1246 = add nsw i64 %1179, 8
  %1247 = inttoptr i64 %1246 to ptr
  %1248 = load i32, ptr %1247, align 4
  %1249 = zext i32 %1248 to i64
  %1250 = and i32 %1248, 1
  %1251 = icmp ne i32 %1250, 0
  %1252 = and i64 %1249, 255
  %1253 = icmp eq i64 %1252, 10
  %1254 = or i1 %1251, %1253
  br i1 %1254, label %1266, label %1255
1255:
  %1256 = and i32 %1248, 2
  %1257 = icmp eq i32 %1256, 0
  %1258 = select i1 %1257, i64 4, i64 254
  %1259 = and i64 %1258, %1249
  %1260 = icmp ne i64 %1259, 6
  %1261 = or i1 %1184, %1260
  br i1 %1261, label %1266, label %1262
1262:
  %1263 = load i64, ptr %13, align 8
  %1264 = or i64 %1263, 1
  store i64 %1264, ptr %13, align 8
  %1265 = load i64, ptr %19, align 8
  br label %1266
1266:
  %1267 = phi i64 [ %1151, %1150 ], [ %1157, %1245 ], [ %1157, %1255 ], [ %1157, %1224 ], [ %1157, %1236 ], [ %1157, %1162 ], [ %1157, %1239 ], [ %1157, %1262 ], [ %1157, %1152 ]
  %1268 = phi i64 [ %1148, %1150 ], [ %1148, %1245 ], [ %1148, %1255 ], [ %1148, %1224 ], [ %1148, %1236 ], [ %1148, %1162 ], [ %1148, %1239 ], [ %1265, %1262 ], [ %1148, %1152 ]
  %1269 = phi i1 [ false, %1150 ], [ true, %1245 ], [ true, %1255 ], [ true, %1224 ], [ true, %1236 ], [ true, %1162 ], [ true, %1239 ], [ true, %1262 ], [ false, %1152 ]
  %1270 = add nsw i64 %1268, %1149
  %1271 = inttoptr i64 %1270 to ptr
  %1272 = load i32, ptr %1271, align 4
  %1273 = lshr i32 %1272, 1
  %1274 = zext nneg i32 %1273 to i64
  %1275 = add nsw i64 %1268, %1267
  %1276 = inttoptr i64 %1275 to ptr
  %1277 = load i32, ptr %1276, align 4
  %1278 = lshr i32 %1277, 1
  %1279 = icmp eq i32 %1273, %1278
  br i1 %1279, label %1283, label %1280
1280:
  %1281 = zext nneg i32 %1278 to i64
  %1282 = sub nsw i64 %1274, %1281
  br label %1370
1283:
  br i1 %1269, label %1284, label %1292
1284:
  %1285 = add i64 %1270, 4
  %1286 = inttoptr i64 %1285 to ptr
  %1287 = load i32, ptr %1286, align 4
  %1288 = add i64 %1275, 4
  %1289 = inttoptr i64 %1288 to ptr
  %1290 = load i32, ptr %1289, align 4
  %1291 = icmp eq i32 %1287, %1290
  br i1 %1291, label %1375, label %1306
1292:
  %1293 = add nsw i64 %1270, 8
  %1294 = add nsw i64 %1275, 8
  br label %1348
1295:
  %1296 = sub nsw i64 %1062, %1061
  br label %1370
1297:
  %1298 = shl i64 %1368, 2
  %1299 = add i64 %1298, %1293
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i32, ptr %1300, align 4
  %1302 = add i64 %1298, %1294
  %1303 = inttoptr i64 %1302 to ptr
  %1304 = load i32, ptr %1303, align 4
  %1305 = icmp eq i32 %1301, %1304
  br i1 %1305, label %1375, label %1306
1306:
  %1307 = phi i32 [ %1304, %1297 ], [ %1290, %1284 ]
  %1308 = phi i32 [ %1301, %1297 ], [ %1287, %1284 ]
  %1309 = zext i32 %1308 to i64
  %1310 = zext i32 %1307 to i64
  br label %1060
1311:
  %1312 = icmp samesign ult i64 %1091, 7
  br i1 %1312, label %1313, label %1316
1313:
  %1314 = getelementptr inbounds nuw i64, ptr @1, i64 %1091
  %1315 = load i64, ptr %1314, align 8
  br label %1316
1316:
  %1317 = phi i64 [ %1315, %1313 ], [ 2, %1110 ], [ 0, %1311 ]
  %1318 = icmp eq i64 %1111, %1317
  br i1 %1318, label %1121, label %1113
1319:
  %1320 = icmp samesign ult i64 %1091, 7
  br i1 %1320, label %1321, label %1324
1321:
  %1322 = getelementptr inbounds nuw i64, ptr @0, i64 %1091
  %1323 = load i64, ptr %1322, align 8
  br label %1324
1324:
  %1325 = phi i64 [ %1323, %1321 ], [ -2, %1119 ], [ 0, %1319 ]
  %1326 = add nsw i64 %1325, %1120
  br label %1370
1327:
  %1328 = shl nuw i64 %1061, 32
  %1329 = ashr i64 %1328, 33
  br label %1345
1330:
  %1331 = load i64, ptr %19, align 8
  %1332 = add i64 %1331, 200
  %1333 = inttoptr i64 %1332 to ptr
  %1334 = load i64, ptr %1333, align 8
  %1335 = lshr i64 %1061, 8
  %1336 = xor i64 %1335, -1
  %1337 = shl nsw i64 %1336, 3
  %1338 = add i64 %1334, %1337
  %1339 = inttoptr i64 %1338 to ptr
  %1340 = load i64, ptr %1339, align 8
  %1341 = add nsw i64 %1340, 40
  %1342 = inttoptr i64 %1341 to ptr
  %1343 = load i32, ptr %1342, align 4
  %1344 = sext i32 %1343 to i64
  br label %1345
1345:
  %1346 = phi i64 [ %1329, %1327 ], [ %1344, %1330 ]
  %1347 = sub nsw i64 %1142, %1346
  br label %1370
1348:
  %1349 = phi i64 [ 0, %1292 ], [ %1365, %1364 ]
  %1350 = shl nsw i64 %1349, 2
  %1351 = add nsw i64 %1350, %1293
  %1352 = add nsw i64 %1350, %1294
  %1353 = inttoptr i64 %1351 to ptr
  %1354 = load <8 x i32>, ptr %1353, align 4
  %1355 = inttoptr i64 %1352 to ptr
  %1356 = load <8 x i32>, ptr %1355, align 4
  %1357 = icmp ne <8 x i32> %1354, %1356
  %1358 = bitcast <8 x i1> %1357 to i8
  %1359 = icmp eq i8 %1358, 0
  br i1 %1359, label %1364, label %1360
1360:
  %1361 = tail call i8 @llvm.cttz.i8(i8 %1358, i1 true)
  %1362 = zext nneg i8 %1361 to i64
  %1363 = or disjoint i64 %1349, %1362
  br label %1367
1364:
  %1365 = add nuw nsw i64 %1349, 8
  %1366 = icmp samesign ult i64 %1365, %1274
  br i1 %1366, label %1348, label %1367
1367:
  %1368 = phi i64 [ %1363, %1360 ], [ %1365, %1364 ]
  %1369 = icmp slt i64 %1368, %1274
  br i1 %1369, label %1297, label %1295
1370:
  %1371 = phi i64 [ %1071, %1066 ], [ %1326, %1324 ], [ %1347, %1345 ], [ %1145, %1144 ], [ %1282, %1280 ], [ %1296, %1295 ]
  %1372 = freeze i64 %1371
  %1373 = icmp slt i64 %1372, 0
  %1374 = select i1 %1373, i64 258, i64 2
  br label %1375
1375:
  %1376 = phi i64 [ 2, %1058 ], [ %1374, %1370 ], [ 2, %1297 ], [ 2, %1284 ]
  %1377 = load i64, ptr %13, align 8
  %1378 = icmp eq i64 %1377, 0
  br i1 %1378, label %1379, label %1382
1379:
  store i64 %1037, ptr %1049, align 8
  %1380 = shl nuw nsw i64 %1376, 32
  %1381 = or disjoint i64 %1380, 82
  store i64 %1381, ptr %1047, align 8
  br label %1382
1382:
  %1383 = phi i64 [ %1055, %1035 ], [ %1376, %1379 ], [ %1376, %1375 ]
  %1384 = icmp eq i64 %1383, 258
  br i1 %1384, label %1388, label %1398
1385:
  %1386 = phi i64 [ %736, %731 ], [ %991, %989 ], [ %1012, %1010 ], [ %810, %809 ], [ %947, %945 ], [ %961, %960 ]
  %1387 = icmp sgt i64 %1386, -1
  br i1 %1387, label %1398, label %1388
1388:
  %1389 = add nsw i64 %715, -1
  %1390 = shl i64 %1389, 2
  %1391 = add i64 %1390, %2
  %1392 = inttoptr i64 %1391 to ptr
  %1393 = load i32, ptr %1392, align 4
  %1394 = shl i64 %715, 2
  %1395 = add i64 %1394, %2
  %1396 = inttoptr i64 %1395 to ptr
  store i32 %1393, ptr %1396, align 4
  %1397 = icmp sgt i64 %1389, %31
  br i1 %1397, label %713, label %1398
1398:
  %1399 = phi i64 [ %23, %41 ], [ %707, %706 ], [ %23, %703 ], [ %23, %22 ], [ %23, %700 ], [ %715, %1385 ], [ %715, %949 ], [ %715, %962 ], [ %1389, %1388 ], [ %715, %723 ], [ %715, %1382 ], [ %23, %280 ], [ %23, %267 ]
  %1400 = shl i64 %1399, 2
  %1401 = add i64 %1400, %2
  %1402 = inttoptr i64 %1401 to ptr
  store i32 %28, ptr %1402, align 4
  %1403 = icmp eq i64 %24, %11
  br i1 %1403, label %1417, label %22
1404:
  %1405 = phi i64 [ %1408, %1415 ], [ 12, %1419 ]
  %1406 = phi i64 [ %1407, %1415 ], [ %2, %1419 ]
  %1407 = phi i64 [ %1406, %1415 ], [ %1421, %1419 ]
  %1408 = shl nsw i64 %1405, 1
  %1409 = srem i64 %11, %1408
  %1410 = icmp sgt i64 %1409, 0
  %1411 = sdiv i64 %11, %1408
  %1412 = zext i1 %1410 to i64
  %1413 = add nsw i64 %1411, %1412
  %1414 = icmp sgt i64 %1413, 0
  br i1 %1414, label %1422, label %1415
1415:
  %1416 = icmp slt i64 %1408, %11
  br i1 %1416, label %1404, label %1438
1417:
  %1418 = icmp sgt i64 %11, 12
  br i1 %1418, label %1419, label %1438
1419:
  %1420 = and i64 %10, -4
  %1421 = add nsw i64 %1420, %2
  br label %1404
1422:
  %1423 = phi i64 [ %1425, %1422 ], [ %1413, %1404 ]
  %1424 = phi i64 [ %1426, %1422 ], [ 0, %1404 ]
  %1425 = add nsw i64 %1423, -1
  %1426 = add i64 %1424, %1408
  %1427 = add nsw i64 %1424, %1405
  %1428 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1427)
  %1429 = shl nsw i64 %1428, 2
  %1430 = add nsw i64 %1429, %1406
  %1431 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1426)
  %1432 = shl nsw i64 %1431, 2
  %1433 = add nsw i64 %1432, %1406
  %1434 = shl nsw i64 %1424, 2
  %1435 = add nsw i64 %1434, %1406
  %1436 = add nsw i64 %1434, %1407
  call fastcc void @10(ptr %6, i64 %1, i64 %1435, i64 %1430, i64 %1430, i64 %1433, i64 %1436)
  %1437 = icmp samesign ugt i64 %1423, 1
  br i1 %1437, label %1422, label %1415
1438:
  %1439 = phi i64 [ %2, %1417 ], [ %2, %4 ], [ %1407, %1415 ]
  %1440 = icmp eq i64 %3, 0
  br i1 %1440, label %1442, label %1441
1441:
  store i64 %14, ptr %13, align 8
  br label %1442
1442:
  br i1 %15, label %1470, label %1443
1443:
  %1444 = add i64 %2, -4
  br label %1459
1445:
  %1446 = shl i64 %1460, 2
  %1447 = add i64 %1444, %1446
  %1448 = inttoptr i64 %1447 to ptr
  %1449 = load i32, ptr %1448, align 4
  %1450 = icmp eq i32 %1449, %1466
  br i1 %1450, label %1456, label %1451
1451:
  %1452 = phi i64 [ %1446, %1445 ], [ 0, %1459 ]
  %1453 = add i64 %1452, %2
  %1454 = inttoptr i64 %1453 to ptr
  store i32 %1466, ptr %1454, align 4
  %1455 = add nsw i64 %1460, 1
  br label %1456
1456:
  %1457 = phi i64 [ %1455, %1451 ], [ %1460, %1445 ]
  %1458 = icmp eq i64 %1462, %11
  br i1 %1458, label %1468, label %1459
1459:
  %1460 = phi i64 [ 0, %1443 ], [ %1457, %1456 ]
  %1461 = phi i64 [ 0, %1443 ], [ %1462, %1456 ]
  %1462 = add nuw nsw i64 %1461, 1
  %1463 = shl i64 %1461, 2
  %1464 = add i64 %1463, %1439
  %1465 = inttoptr i64 %1464 to ptr
  %1466 = load i32, ptr %1465, align 4
  %1467 = icmp eq i64 %1460, 0
  br i1 %1467, label %1451, label %1445
1468:
  %1469 = shl nsw i64 %1457, 2
  br label %1470
1470:
  %1471 = phi i64 [ 0, %1442 ], [ %1469, %1468 ]
  %1472 = add nsw i64 %1471, %2
  store i64 %1472, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @7(ptr %5, i64 %1, i64 %2, i64 0)
  %1473 = load i64, ptr %5, align 8
  store i64 %1473, ptr %0, align 8
  ret void
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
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
  call fastcc void @7(ptr %6, i64 %1, i64 %2, i64 0)
  %40 = load i64, ptr %6, align 8
  store i64 %40, ptr %0, align 8
  ret void
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp slt i64 %2, %3
  %9 = icmp slt i64 %4, %5
  %10 = select i1 %8, i1 true, i1 %9
  br i1 %10, label %11, label %717
11:
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = add nsw i64 %1, 35652096
  br label %17
17:
  %18 = phi i64 [ %712, %710 ], [ %2, %11 ]
  %19 = phi i64 [ %711, %710 ], [ %4, %11 ]
  %20 = phi i64 [ %713, %710 ], [ %6, %11 ]
  %21 = icmp eq i64 %19, %5
  br i1 %21, label %22, label %24
22:
  %23 = inttoptr i64 %18 to ptr
  br label %701
24:
  %25 = icmp slt i64 %18, %3
  %26 = inttoptr i64 %19 to ptr
  br i1 %25, label %27, label %706
27:
  %28 = load i32, ptr %26, align 4
  %29 = zext i32 %28 to i64
  %30 = inttoptr i64 %18 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = zext i32 %31 to i64
  %33 = or i64 %32, %29
  %34 = and i64 %33, 3
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %348, label %36
36:
  %37 = icmp eq i32 %28, %31
  br i1 %37, label %701, label %38
38:
  %39 = phi i64 [ %288, %284 ], [ %29, %36 ]
  %40 = phi i64 [ %287, %284 ], [ %32, %36 ]
  %41 = and i64 %39, 1
  %42 = and i64 %41, %40
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %50, label %44
44:
  %45 = shl nuw i64 %39, 32
  %46 = ashr i64 %45, 33
  %47 = shl nuw i64 %40, 32
  %48 = ashr i64 %47, 33
  %49 = sub nsw i64 %46, %48
  br label %698
50:
  %51 = icmp ne i64 %41, 0
  %52 = and i64 %39, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %39, 2
  %56 = icmp eq i64 %55, 0
  %57 = select i1 %56, i64 4, i64 255
  %58 = and i64 %57, %39
  %59 = select i1 %54, i64 1, i64 %58
  %60 = and i64 %40, 1
  %61 = icmp ne i64 %60, 0
  %62 = and i64 %40, 255
  %63 = icmp eq i64 %62, 10
  %64 = or i1 %61, %63
  %65 = and i64 %40, 2
  %66 = icmp eq i64 %65, 0
  %67 = select i1 %66, i64 4, i64 255
  %68 = and i64 %67, %40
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
  br i1 %90, label %294, label %289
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
  br i1 %90, label %302, label %297
99:
  br i1 %71, label %118, label %121
100:
  %101 = shl nuw i64 %39, 32
  %102 = ashr i64 %101, 33
  br label %119
103:
  %104 = load i64, ptr %15, align 8
  %105 = add i64 %104, 200
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = lshr i64 %39, 8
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
  br i1 %61, label %305, label %308
121:
  br i1 %56, label %124, label %122
122:
  %123 = sub nsw i64 %39, %40
  br label %698
124:
  %125 = icmp eq i64 %59, 4
  %126 = load i64, ptr %15, align 8
  %127 = shl nuw nsw i64 %39, 1
  br i1 %125, label %130, label %128
128:
  %129 = shl nuw nsw i64 %40, 1
  br label %244
130:
  %131 = add i64 %126, 4
  %132 = add i64 %131, %127
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = shl nuw nsw i64 %40, 1
  %136 = add i64 %131, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp eq i32 %134, %138
  br i1 %139, label %244, label %140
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
  br i1 %163, label %244, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %202, label %168
168:
  %169 = and i64 %39, 5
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
  br i1 %178, label %179, label %202
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %240, label %202
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = zext i32 %188 to i64
  %190 = and i32 %188, 1
  %191 = icmp ne i32 %190, 0
  %192 = and i64 %189, 255
  %193 = icmp eq i64 %192, 10
  %194 = or i1 %191, %193
  br i1 %194, label %202, label %195
195:
  %196 = and i32 %188, 2
  %197 = icmp eq i32 %196, 0
  %198 = select i1 %197, i64 4, i64 254
  %199 = and i64 %198, %189
  %200 = icmp ne i64 %199, 6
  %201 = or i1 %200, %161
  br i1 %201, label %202, label %240
202:
  %203 = inttoptr i64 %147 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %244, label %206
206:
  %207 = and i64 %40, 7
  %208 = icmp eq i64 %207, 4
  br i1 %208, label %209, label %223
209:
  %210 = inttoptr i64 %151 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %223, label %214
214:
  %215 = xor i32 %211, %204
  %216 = icmp ult i32 %215, 2
  br i1 %216, label %217, label %244
217:
  %218 = add nsw i64 %147, 8
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = and i32 %220, 1
  %222 = icmp eq i32 %221, 0
  br i1 %222, label %240, label %244
223:
  %224 = add nsw i64 %157, 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = and i32 %226, 1
  %229 = icmp ne i32 %228, 0
  %230 = and i64 %227, 255
  %231 = icmp eq i64 %230, 10
  %232 = or i1 %229, %231
  br i1 %232, label %244, label %233
233:
  %234 = and i32 %226, 2
  %235 = icmp eq i32 %234, 0
  %236 = select i1 %235, i64 4, i64 254
  %237 = and i64 %236, %227
  %238 = icmp ne i64 %237, 6
  %239 = or i1 %238, %162
  br i1 %239, label %244, label %240
240:
  %241 = load i64, ptr %13, align 8
  %242 = or i64 %241, 1
  store i64 %242, ptr %13, align 8
  %243 = load i64, ptr %15, align 8
  br label %244
244:
  %245 = phi i64 [ %129, %128 ], [ %135, %223 ], [ %135, %233 ], [ %135, %202 ], [ %135, %214 ], [ %135, %140 ], [ %135, %217 ], [ %135, %240 ], [ %135, %130 ]
  %246 = phi i64 [ %126, %128 ], [ %126, %223 ], [ %126, %233 ], [ %126, %202 ], [ %126, %214 ], [ %126, %140 ], [ %126, %217 ], [ %243, %240 ], [ %126, %130 ]
  %247 = phi i1 [ false, %128 ], [ true, %223 ], [ true, %233 ], [ true, %202 ], [ true, %214 ], [ true, %140 ], [ true, %217 ], [ true, %240 ], [ false, %130 ]
  %248 = add nsw i64 %246, %127
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = lshr i32 %250, 1
  %252 = zext nneg i32 %251 to i64
  %253 = add nsw i64 %246, %245
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = icmp eq i32 %251, %256
  br i1 %257, label %261, label %258
258:
  %259 = zext nneg i32 %256 to i64
  %260 = sub nsw i64 %252, %259
  br label %698
261:
  br i1 %247, label %262, label %270
262:
  %263 = add i64 %248, 4
  %264 = inttoptr i64 %263 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = add i64 %253, 4
  %267 = inttoptr i64 %266 to ptr
  %268 = load i32, ptr %267, align 4
  %269 = icmp eq i32 %265, %268
  br i1 %269, label %701, label %284
270:
  %271 = add nsw i64 %248, 8
  %272 = add nsw i64 %253, 8
  br label %326
273:
  %274 = sub nsw i64 %39, %40
  br label %698
275:
  %276 = shl i64 %346, 2
  %277 = add i64 %276, %271
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = add i64 %276, %272
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = icmp eq i32 %279, %282
  br i1 %283, label %701, label %284
284:
  %285 = phi i32 [ %279, %275 ], [ %265, %262 ]
  %286 = phi i32 [ %282, %275 ], [ %268, %262 ]
  %287 = zext i32 %286 to i64
  %288 = zext i32 %285 to i64
  br label %38
289:
  %290 = icmp samesign ult i64 %69, 7
  br i1 %290, label %291, label %294
291:
  %292 = getelementptr inbounds nuw i64, ptr @1, i64 %69
  %293 = load i64, ptr %292, align 8
  br label %294
294:
  %295 = phi i64 [ %293, %291 ], [ 2, %88 ], [ 0, %289 ]
  %296 = icmp eq i64 %89, %295
  br i1 %296, label %99, label %91
297:
  %298 = icmp samesign ult i64 %69, 7
  br i1 %298, label %299, label %302
299:
  %300 = getelementptr inbounds nuw i64, ptr @0, i64 %69
  %301 = load i64, ptr %300, align 8
  br label %302
302:
  %303 = phi i64 [ %301, %299 ], [ -2, %97 ], [ 0, %297 ]
  %304 = add nsw i64 %303, %98
  br label %698
305:
  %306 = shl nuw i64 %40, 32
  %307 = ashr i64 %306, 33
  br label %323
308:
  %309 = load i64, ptr %15, align 8
  %310 = add i64 %309, 200
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = lshr i64 %40, 8
  %314 = xor i64 %313, -1
  %315 = shl nsw i64 %314, 3
  %316 = add i64 %312, %315
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = add nsw i64 %318, 40
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = sext i32 %321 to i64
  br label %323
323:
  %324 = phi i64 [ %307, %305 ], [ %322, %308 ]
  %325 = sub nsw i64 %120, %324
  br label %698
326:
  %327 = phi i64 [ 0, %270 ], [ %343, %342 ]
  %328 = shl nsw i64 %327, 2
  %329 = add nsw i64 %328, %271
  %330 = add nsw i64 %328, %272
  %331 = inttoptr i64 %329 to ptr
  %332 = load <8 x i32>, ptr %331, align 4
  %333 = inttoptr i64 %330 to ptr
  %334 = load <8 x i32>, ptr %333, align 4
  %335 = icmp ne <8 x i32> %332, %334
  %336 = bitcast <8 x i1> %335 to i8
  %337 = icmp eq i8 %336, 0
  br i1 %337, label %342, label %338
338:
  %339 = tail call i8 @llvm.cttz.i8(i8 %336, i1 true)
  %340 = zext nneg i8 %339 to i64
  %341 = or disjoint i64 %327, %340
  br label %345
342:
  %343 = add nuw nsw i64 %327, 8
  %344 = icmp samesign ult i64 %343, %252
  br i1 %344, label %326, label %345
345:
  %346 = phi i64 [ %341, %338 ], [ %343, %342 ]
  %347 = icmp slt i64 %346, %252
  br i1 %347, label %275, label %273
348:
  %349 = shl nuw i64 %32, 32
  %350 = or disjoint i64 %349, %29
  %351 = xor i64 %350, -7046029254386353131
  %352 = zext i64 %351 to i128
  %353 = mul nuw i128 %352, 15485907386658061761
  %354 = lshr i128 %353, 64
  %355 = xor i128 %354, %353
  %356 = trunc i128 %355 to i64
  %357 = and i64 %356, 262128
  %358 = add nsw i64 %16, %357
  %359 = add i64 %358, 8
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = inttoptr i64 %358 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = and i64 %361, 4294967295
  %365 = icmp ne i64 %363, %350
  %366 = icmp ne i64 %364, 82
  %367 = or i1 %365, %366
  %368 = lshr i64 %361, 32
  %369 = icmp eq i64 %368, 0
  %370 = or i1 %369, %367
  br i1 %370, label %371, label %695
371:
  %372 = icmp eq i32 %28, %31
  br i1 %372, label %688, label %373
373:
  %374 = phi i64 [ %623, %619 ], [ %32, %371 ]
  %375 = phi i64 [ %622, %619 ], [ %29, %371 ]
  %376 = and i64 %374, 1
  %377 = and i64 %376, %375
  %378 = icmp eq i64 %377, 0
  br i1 %378, label %385, label %379
379:
  %380 = shl nuw i64 %375, 32
  %381 = ashr i64 %380, 33
  %382 = shl nuw i64 %374, 32
  %383 = ashr i64 %382, 33
  %384 = sub nsw i64 %381, %383
  br label %683
385:
  %386 = and i64 %375, 1
  %387 = icmp ne i64 %386, 0
  %388 = and i64 %375, 255
  %389 = icmp eq i64 %388, 10
  %390 = or i1 %387, %389
  %391 = and i64 %375, 2
  %392 = icmp eq i64 %391, 0
  %393 = select i1 %392, i64 4, i64 255
  %394 = and i64 %393, %375
  %395 = select i1 %390, i64 1, i64 %394
  %396 = icmp ne i64 %376, 0
  %397 = and i64 %374, 255
  %398 = icmp eq i64 %397, 10
  %399 = or i1 %396, %398
  %400 = and i64 %374, 2
  %401 = icmp eq i64 %400, 0
  %402 = select i1 %401, i64 4, i64 255
  %403 = and i64 %402, %374
  %404 = select i1 %399, i64 1, i64 %403
  %405 = icmp ne i64 %395, %404
  %406 = icmp eq i64 %395, 1
  %407 = or i1 %405, %406
  br i1 %407, label %408, label %456
408:
  %409 = icmp eq i64 %395, %404
  %410 = icmp eq i64 %395, 14
  %411 = or i1 %409, %410
  %412 = icmp eq i64 %404, 14
  %413 = or i1 %412, %411
  br i1 %413, label %417, label %414
414:
  %415 = load i64, ptr %13, align 8
  %416 = or i64 %415, 1
  store i64 %416, ptr %13, align 8
  br label %417
417:
  br i1 %406, label %423, label %418
418:
  %419 = icmp samesign ult i64 %395, 7
  br i1 %419, label %420, label %423
420:
  %421 = getelementptr inbounds nuw i64, ptr @1, i64 %395
  %422 = load i64, ptr %421, align 8
  br label %423
423:
  %424 = phi i64 [ %422, %420 ], [ 2, %417 ], [ 0, %418 ]
  %425 = icmp eq i64 %404, 1
  br i1 %425, label %629, label %624
426:
  br i1 %406, label %432, label %427
427:
  %428 = icmp samesign ult i64 %395, 7
  br i1 %428, label %429, label %432
429:
  %430 = getelementptr inbounds nuw i64, ptr @1, i64 %395
  %431 = load i64, ptr %430, align 8
  br label %432
432:
  %433 = phi i64 [ %431, %429 ], [ 2, %426 ], [ 0, %427 ]
  br i1 %425, label %637, label %632
434:
  br i1 %406, label %453, label %456
435:
  %436 = shl nuw i64 %375, 32
  %437 = ashr i64 %436, 33
  br label %454
438:
  %439 = load i64, ptr %15, align 8
  %440 = add i64 %439, 200
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = lshr i64 %375, 8
  %444 = xor i64 %443, -1
  %445 = shl nsw i64 %444, 3
  %446 = add i64 %442, %445
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = add nsw i64 %448, 40
  %450 = inttoptr i64 %449 to ptr
  %451 = load i32, ptr %450, align 4
  %452 = sext i32 %451 to i64
  br label %454
453:
  br i1 %387, label %435, label %438
454:
  %455 = phi i64 [ %437, %435 ], [ %452, %438 ]
  br i1 %396, label %640, label %643
456:
  br i1 %392, label %459, label %457
457:
  %458 = sub nsw i64 %375, %374
  br label %683
459:
  %460 = icmp eq i64 %395, 4
  %461 = load i64, ptr %15, align 8
  %462 = shl nuw nsw i64 %375, 1
  br i1 %460, label %465, label %463
463:
  %464 = shl nuw nsw i64 %374, 1
  br label %579
465:
  %466 = add i64 %461, 4
  %467 = add i64 %466, %462
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = shl nuw nsw i64 %374, 1
  %471 = add i64 %466, %470
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = icmp eq i32 %469, %473
  br i1 %474, label %579, label %475
475:
  %476 = add nsw i64 %461, %462
  %477 = add i64 %476, 4
  %478 = inttoptr i64 %477 to ptr
  %479 = load i32, ptr %478, align 4
  %480 = zext i32 %479 to i64
  %481 = shl nuw nsw i64 %480, 1
  %482 = add nsw i64 %481, %461
  %483 = add i64 %482, 4
  %484 = inttoptr i64 %483 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = add nsw i64 %461, %470
  %487 = add i64 %486, 4
  %488 = inttoptr i64 %487 to ptr
  %489 = load i32, ptr %488, align 4
  %490 = zext i32 %489 to i64
  %491 = shl nuw nsw i64 %490, 1
  %492 = add nsw i64 %491, %461
  %493 = add i64 %492, 4
  %494 = inttoptr i64 %493 to ptr
  %495 = load i32, ptr %494, align 4
  %496 = icmp eq i32 %495, 6
  %497 = icmp eq i32 %485, 6
  %498 = and i1 %497, %496
  br i1 %498, label %579, label %499
499:
  %500 = inttoptr i64 %492 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = icmp ult i32 %501, 2
  br i1 %502, label %537, label %503
503:
  %504 = and i64 %375, 5
  %505 = icmp eq i64 %504, 4
  br i1 %505, label %506, label %520
506:
  %507 = inttoptr i64 %476 to ptr
  %508 = load i32, ptr %507, align 4
  %509 = and i32 %508, 1
  %510 = icmp eq i32 %509, 0
  br i1 %510, label %520, label %511
511:
  %512 = xor i32 %508, %501
  %513 = icmp ult i32 %512, 2
  br i1 %513, label %514, label %537
514:
  %515 = add nsw i64 %492, 8
  %516 = inttoptr i64 %515 to ptr
  %517 = load i32, ptr %516, align 4
  %518 = and i32 %517, 1
  %519 = icmp eq i32 %518, 0
  br i1 %519, label %575, label %537
520:
  %521 = add nsw i64 %482, 8
  %522 = inttoptr i64 %521 to ptr
  %523 = load i32, ptr %522, align 4
  %524 = zext i32 %523 to i64
  %525 = and i32 %523, 1
  %526 = icmp ne i32 %525, 0
  %527 = and i64 %524, 255
  %528 = icmp eq i64 %527, 10
  %529 = or i1 %526, %528
  br i1 %529, label %537, label %530
530:
  %531 = and i32 %523, 2
  %532 = icmp eq i32 %531, 0
  %533 = select i1 %532, i64 4, i64 254
  %534 = and i64 %533, %524
  %535 = icmp ne i64 %534, 6
  %536 = or i1 %535, %496
  br i1 %536, label %537, label %575
537:
  %538 = inttoptr i64 %482 to ptr
  %539 = load i32, ptr %538, align 4
  %540 = icmp ult i32 %539, 2
  br i1 %540, label %579, label %541
541:
  %542 = and i64 %374, 7
  %543 = icmp eq i64 %542, 4
  br i1 %543, label %544, label %558
544:
  %545 = inttoptr i64 %486 to ptr
  %546 = load i32, ptr %545, align 4
  %547 = and i32 %546, 1
  %548 = icmp eq i32 %547, 0
  br i1 %548, label %558, label %549
549:
  %550 = xor i32 %546, %539
  %551 = icmp ult i32 %550, 2
  br i1 %551, label %552, label %579
552:
  %553 = add nsw i64 %482, 8
  %554 = inttoptr i64 %553 to ptr
  %555 = load i32, ptr %554, align 4
  %556 = and i32 %555, 1
  %557 = icmp eq i32 %556, 0
  br i1 %557, label %575, label %579
558:
  %559 = add nsw i64 %492, 8
  %560 = inttoptr i64 %559 to ptr
  %561 = load i32, ptr %560, align 4
  %562 = zext i32 %561 to i64
  %563 = and i32 %561, 1
  %564 = icmp ne i32 %563, 0
  %565 = and i64 %562, 255
  %566 = icmp eq i64 %565, 10
  %567 = or i1 %564, %566
  br i1 %567, label %579, label %568
568:
  %569 = and i32 %561, 2
  %570 = icmp eq i32 %569, 0
  %571 = select i1 %570, i64 4, i64 254
  %572 = and i64 %571, %562
  %573 = icmp ne i64 %572, 6
  %574 = or i1 %573, %497
  br i1 %574, label %579, label %575
575:
  %576 = load i64, ptr %13, align 8
  %577 = or i64 %576, 1
  store i64 %577, ptr %13, align 8
  %578 = load i64, ptr %15, align 8
  br label %579
579:
  %580 = phi i64 [ %464, %463 ], [ %470, %558 ], [ %470, %568 ], [ %470, %537 ], [ %470, %549 ], [ %470, %475 ], [ %470, %552 ], [ %470, %575 ], [ %470, %465 ]
  %581 = phi i64 [ %461, %463 ], [ %461, %558 ], [ %461, %568 ], [ %461, %537 ], [ %461, %549 ], [ %461, %475 ], [ %461, %552 ], [ %578, %575 ], [ %461, %465 ]
  %582 = phi i1 [ false, %463 ], [ true, %558 ], [ true, %568 ], [ true, %537 ], [ true, %549 ], [ true, %475 ], [ true, %552 ], [ true, %575 ], [ false, %465 ]
  %583 = add nsw i64 %581, %462
  %584 = inttoptr i64 %583 to ptr
  %585 = load i32, ptr %584, align 4
  %586 = lshr i32 %585, 1
  %587 = zext nneg i32 %586 to i64
  %588 = add nsw i64 %581, %580
  %589 = inttoptr i64 %588 to ptr
  %590 = load i32, ptr %589, align 4
  %591 = lshr i32 %590, 1
  %592 = icmp eq i32 %586, %591
  br i1 %592, label %596, label %593
593:
  %594 = zext nneg i32 %591 to i64
  %595 = sub nsw i64 %587, %594
  br label %683
596:
  br i1 %582, label %597, label %605
597:
  %598 = add i64 %583, 4
  %599 = inttoptr i64 %598 to ptr
  %600 = load i32, ptr %599, align 4
  %601 = add i64 %588, 4
  %602 = inttoptr i64 %601 to ptr
  %603 = load i32, ptr %602, align 4
  %604 = icmp eq i32 %600, %603
  br i1 %604, label %688, label %619
605:
  %606 = add nsw i64 %583, 8
  %607 = add nsw i64 %588, 8
  br label %661
608:
  %609 = sub nsw i64 %375, %374
  br label %683
610:
  %611 = shl i64 %681, 2
  %612 = add i64 %611, %606
  %613 = inttoptr i64 %612 to ptr
  %614 = load i32, ptr %613, align 4
  %615 = add i64 %611, %607
  %616 = inttoptr i64 %615 to ptr
  %617 = load i32, ptr %616, align 4
  %618 = icmp eq i32 %614, %617
  br i1 %618, label %688, label %619
619:
  %620 = phi i32 [ %617, %610 ], [ %603, %597 ]
  %621 = phi i32 [ %614, %610 ], [ %600, %597 ]
  %622 = zext i32 %621 to i64
  %623 = zext i32 %620 to i64
  br label %373
624:
  %625 = icmp samesign ult i64 %404, 7
  br i1 %625, label %626, label %629
626:
  %627 = getelementptr inbounds nuw i64, ptr @1, i64 %404
  %628 = load i64, ptr %627, align 8
  br label %629
629:
  %630 = phi i64 [ %628, %626 ], [ 2, %423 ], [ 0, %624 ]
  %631 = icmp eq i64 %424, %630
  br i1 %631, label %434, label %426
632:
  %633 = icmp samesign ult i64 %404, 7
  br i1 %633, label %634, label %637
634:
  %635 = getelementptr inbounds nuw i64, ptr @0, i64 %404
  %636 = load i64, ptr %635, align 8
  br label %637
637:
  %638 = phi i64 [ %636, %634 ], [ -2, %432 ], [ 0, %632 ]
  %639 = add nsw i64 %638, %433
  br label %683
640:
  %641 = shl nuw i64 %374, 32
  %642 = ashr i64 %641, 33
  br label %658
643:
  %644 = load i64, ptr %15, align 8
  %645 = add i64 %644, 200
  %646 = inttoptr i64 %645 to ptr
  %647 = load i64, ptr %646, align 8
  %648 = lshr i64 %374, 8
  %649 = xor i64 %648, -1
  %650 = shl nsw i64 %649, 3
  %651 = add i64 %647, %650
  %652 = inttoptr i64 %651 to ptr
  %653 = load i64, ptr %652, align 8
  %654 = add nsw i64 %653, 40
  %655 = inttoptr i64 %654 to ptr
  %656 = load i32, ptr %655, align 4
  %657 = sext i32 %656 to i64
  br label %658
658:
  %659 = phi i64 [ %642, %640 ], [ %657, %643 ]
  %660 = sub nsw i64 %455, %659
  br label %683
661:
  %662 = phi i64 [ 0, %605 ], [ %678, %677 ]
  %663 = shl nsw i64 %662, 2
  %664 = add nsw i64 %663, %606
  %665 = add nsw i64 %663, %607
  %666 = inttoptr i64 %664 to ptr
  %667 = load <8 x i32>, ptr %666, align 4
  %668 = inttoptr i64 %665 to ptr
  %669 = load <8 x i32>, ptr %668, align 4
  %670 = icmp ne <8 x i32> %667, %669
  %671 = bitcast <8 x i1> %670 to i8
  %672 = icmp eq i8 %671, 0
  br i1 %672, label %677, label %673
673:
  %674 = tail call i8 @llvm.cttz.i8(i8 %671, i1 true)
  %675 = zext nneg i8 %674 to i64
  %676 = or disjoint i64 %662, %675
  br label %680
677:
  %678 = add nuw nsw i64 %662, 8
  %679 = icmp samesign ult i64 %678, %587
  br i1 %679, label %661, label %680
680:
  %681 = phi i64 [ %676, %673 ], [ %678, %677 ]
  %682 = icmp slt i64 %681, %587
  br i1 %682, label %610, label %608
683:
  %684 = phi i64 [ %384, %379 ], [ %639, %637 ], [ %660, %658 ], [ %458, %457 ], [ %595, %593 ], [ %609, %608 ]
  %685 = freeze i64 %684
  %686 = icmp slt i64 %685, 0
  %687 = select i1 %686, i64 258, i64 2
  br label %688
688:
  %689 = phi i64 [ 2, %371 ], [ %687, %683 ], [ 2, %610 ], [ 2, %597 ]
  %690 = load i64, ptr %13, align 8
  %691 = icmp eq i64 %690, 0
  br i1 %691, label %692, label %695
692:
  store i64 %350, ptr %362, align 8
  %693 = shl nuw nsw i64 %689, 32
  %694 = or disjoint i64 %693, 82
  store i64 %694, ptr %360, align 8
  br label %695
695:
  %696 = phi i64 [ %368, %348 ], [ %689, %692 ], [ %689, %688 ]
  %697 = icmp eq i64 %696, 258
  br i1 %697, label %706, label %701
698:
  %699 = phi i64 [ %49, %44 ], [ %304, %302 ], [ %325, %323 ], [ %123, %122 ], [ %260, %258 ], [ %274, %273 ]
  %700 = icmp sgt i64 %699, -1
  br i1 %700, label %701, label %706
701:
  %702 = phi ptr [ %23, %22 ], [ %30, %695 ], [ %30, %698 ], [ %30, %36 ], [ %30, %275 ], [ %30, %262 ]
  %703 = load i32, ptr %702, align 4
  %704 = inttoptr i64 %20 to ptr
  store i32 %703, ptr %704, align 4
  %705 = add nsw i64 %18, 4
  br label %710
706:
  %707 = load i32, ptr %26, align 4
  %708 = inttoptr i64 %20 to ptr
  store i32 %707, ptr %708, align 4
  %709 = add nsw i64 %19, 4
  br label %710
710:
  %711 = phi i64 [ %19, %701 ], [ %709, %706 ]
  %712 = phi i64 [ %705, %701 ], [ %18, %706 ]
  %713 = add nsw i64 %20, 4
  %714 = icmp slt i64 %712, %3
  %715 = icmp slt i64 %711, %5
  %716 = select i1 %714, i1 true, i1 %715
  br i1 %716, label %17, label %717
717:
  %718 = phi i64 [ %6, %7 ], [ %713, %710 ]
  store i64 %718, ptr %0, align 8
  ret void
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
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
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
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
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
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
  br i1 %130, label %254, label %131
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
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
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
  br i1 %266, label %258, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @5(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %7 = load i64, ptr %6, align 8
  ret i64 %7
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
  %47 = shl nuw nsw i64 %42, 2
  %48 = add i64 %26, 8
  %49 = add nsw i64 %47, %48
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
  %233 = phi i64 [ %199, %196 ], [ %242, %232 ]
  %234 = phi i64 [ %199, %196 ], [ %247, %232 ]
  %235 = phi i64 [ 0, %196 ], [ %236, %232 ]
  %236 = add nuw nsw i64 %235, 1
  %237 = shl i64 %235, 3
  %238 = load i64, ptr %12, align 8
  %239 = add i64 %238, %237
  %240 = inttoptr i64 %239 to ptr
  %241 = load atomic i64, ptr %240 acquire, align 8
  %242 = tail call i64 @llvm.smin.i64(i64 %241, i64 %233)
  %243 = load i64, ptr %12, align 8
  %244 = add i64 %243, %237
  %245 = inttoptr i64 %244 to ptr
  %246 = load atomic i64, ptr %245 acquire, align 8
  %247 = tail call i64 @llvm.smax.i64(i64 %246, i64 %234)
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
  %281 = add nuw nsw i64 %47, 7
  %282 = and i64 %281, 17179869176
  %283 = add i64 %282, %48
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
  call fastcc void @8(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 0)
  %25 = load i64, ptr %4, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %24 ], [ %2, %23 ]
  ret i64 %27
}
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %208
50:
  %51 = ashr i64 %3, 32
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %53, label %208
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
  br label %208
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
  %133 = phi i64 [ %122, %101 ], [ %191, %188 ]
  %134 = phi i64 [ %118, %101 ], [ %192, %188 ]
  %135 = inttoptr i64 %133 to ptr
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
  %189 = shl nuw nsw i64 %134, 3
  %190 = and i64 %189, 24
  %191 = add nsw i64 %172, %190
  %192 = lshr i64 %134, 2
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
  call fastcc void @7(ptr %5, i64 %1, i64 %244, i64 0)
  %205 = load i64, ptr %5, align 8
  %206 = load i64, ptr %204, align 8
  %207 = icmp eq i64 %206, 0
  br i1 %207, label %295, label %29
208:
  %209 = phi i64 [ %49, %48 ], [ %69, %53 ], [ %51, %50 ]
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
  call fastcc void @12(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @13(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @4(ptr %5, i64 %1, i64 %21, i64 %25, i64 %3)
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
  call fastcc void @4(ptr %6, i64 %1, i64 %96, i64 %100, i64 %3)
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
  call fastcc void @7(ptr %7, i64 %1, i64 %104, i64 0)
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
  call fastcc void @13(ptr %4, i64 %0, i64 %1, i64 %2)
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
  br i1 %29, label %30, label %203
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
  br label %203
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
  call fastcc void @4(ptr %4, i64 %0, i64 %44, i64 %48, i64 %2)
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
  br label %130
90:
  %91 = phi i64 [ %77, %76 ], [ %41, %86 ], [ %85, %78 ]
  br label %94
92:
  %93 = icmp slt i64 %74, 0
  br i1 %93, label %94, label %130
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
  %108 = select i1 %107, i64 4, i64 255
  %109 = and i64 %108, %2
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
  br label %141
121:
  %122 = and i64 %2, 3
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %124, label %141
124:
  %125 = add nsw i64 %96, 8
  %126 = inttoptr i64 %96 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = lshr i32 %127, 1
  %129 = zext nneg i32 %128 to i64
  call fastcc void @4(ptr %5, i64 %0, i64 %125, i64 %129, i64 %2)
  br label %141
130:
  %131 = phi i64 [ %41, %89 ], [ %85, %92 ]
  %132 = phi i64 [ %87, %89 ], [ %74, %92 ]
  %133 = or disjoint i64 %42, 8
  %134 = add i64 %131, %133
  %135 = add i64 %0, 48
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add nuw nsw i64 %132, 7
  %139 = lshr i64 %138, 3
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %149, label %168
141:
  %142 = add i64 %0, 40
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %146, label %203
146:
  store i64 %8, ptr %21, align 8
  %147 = shl i64 %1, 32
  %148 = or disjoint i64 %147, 26
  store i64 %148, ptr %19, align 8
  br label %203
149:
  %150 = shl i64 %132, 2
  %151 = add nsw i64 %137, %150
  store i64 %151, ptr %136, align 8
  %152 = load i64, ptr %40, align 8
  %153 = add nsw i64 %152, %42
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = lshr i32 %155, 1
  %157 = zext nneg i32 %156 to i64
  %158 = xor i64 %132, -1
  %159 = add nsw i64 %157, %158
  %160 = add nuw i64 %159, 7
  %161 = lshr i64 %160, 3
  %162 = icmp slt i64 %159, 1
  %163 = icmp eq i64 %161, 0
  %164 = select i1 %162, i1 true, i1 %163
  br i1 %164, label %180, label %165
165:
  %166 = add i64 %134, 4
  %167 = add i64 %166, %150
  br label %188
168:
  %169 = phi i64 [ %171, %168 ], [ %139, %130 ]
  %170 = phi i64 [ %172, %168 ], [ 0, %130 ]
  %171 = add nsw i64 %169, -1
  %172 = add nuw i64 %170, 8
  %173 = shl nsw i64 %170, 2
  %174 = add nsw i64 %173, %134
  %175 = add nsw i64 %173, %137
  %176 = inttoptr i64 %174 to ptr
  %177 = load <8 x i32>, ptr %176, align 4
  %178 = inttoptr i64 %175 to ptr
  store <8 x i32> %177, ptr %178, align 4
  %179 = icmp samesign ugt i64 %169, 1
  br i1 %179, label %168, label %149
180:
  %181 = shl nsw i64 %159, 2
  %182 = add nsw i64 %181, %151
  store i64 %182, ptr %136, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %0, i64 %137, i64 0)
  %183 = load i64, ptr %6, align 8
  %184 = add i64 %0, 40
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = icmp eq i64 %186, 0
  br i1 %187, label %200, label %203
188:
  %189 = phi i64 [ %192, %188 ], [ 0, %165 ]
  %190 = phi i64 [ %191, %188 ], [ %161, %165 ]
  %191 = add nsw i64 %190, -1
  %192 = add nuw i64 %189, 8
  %193 = shl nsw i64 %189, 2
  %194 = add nsw i64 %167, %193
  %195 = add nsw i64 %193, %151
  %196 = inttoptr i64 %194 to ptr
  %197 = load <8 x i32>, ptr %196, align 4
  %198 = inttoptr i64 %195 to ptr
  store <8 x i32> %197, ptr %198, align 4
  %199 = icmp samesign ugt i64 %190, 1
  br i1 %199, label %188, label %180
200:
  store i64 %8, ptr %21, align 8
  %201 = shl i64 %183, 32
  %202 = or disjoint i64 %201, 26
  store i64 %202, ptr %19, align 8
  br label %203
203:
  %204 = phi i64 [ %1, %146 ], [ %27, %3 ], [ 0, %33 ], [ %1, %141 ], [ %183, %180 ], [ %183, %200 ]
  ret i64 %204
}
define internal fastcc void @14(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @10(ptr %6, i64 %1, i64 %81, i64 %85, i64 %86, i64 %90, i64 %80)
  %91 = load i64, ptr %6, align 8
  %92 = sub nsw i64 %91, %80
  %93 = ashr i64 %92, 2
  store i64 0, ptr %7, align 8
  call fastcc void @9(ptr %7, i64 %1, i64 %80, i64 %80, i64 %93)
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
  call fastcc void @13(ptr %5, i64 %1, i64 %32, i64 %105)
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
  call fastcc void @14(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @15(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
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
  %35 = phi i64 [ %31, %5 ], [ 0, %40 ], [ %112, %110 ], [ %112, %168 ]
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
  br label %110
61:
  %62 = zext nneg i32 %56 to i64
  %63 = add i64 %51, 8
  %64 = shl nsw i64 %3, 1
  %65 = add i64 %1, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = icmp eq i64 %4, 34
  br label %115
68:
  %69 = load i64, ptr %50, align 8
  %70 = add nsw i64 %69, %64
  %71 = add i64 %70, 4
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  %75 = and i32 %123, 1
  %76 = icmp ne i32 %75, 0
  %77 = and i64 %124, 255
  %78 = icmp eq i64 %77, 10
  %79 = or i1 %76, %78
  %80 = and i32 %123, 2
  %81 = icmp eq i32 %80, 0
  %82 = select i1 %81, i64 4, i64 255
  %83 = and i64 %82, %124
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
  br label %102
93:
  %94 = and i64 %124, 3
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %96, label %102
96:
  %97 = add nsw i64 %70, 8
  %98 = inttoptr i64 %70 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = lshr i32 %99, 1
  %101 = zext nneg i32 %100 to i64
  call fastcc void @4(ptr %7, i64 %1, i64 %97, i64 %101, i64 %124)
  br label %102
102:
  br i1 %67, label %108, label %104
103:
  br i1 %67, label %104, label %108
104:
  %105 = load i64, ptr %47, align 8
  %106 = inttoptr i64 %105 to ptr
  store i32 %123, ptr %106, align 4
  %107 = add nsw i64 %105, 4
  store i64 %107, ptr %47, align 8
  br label %108
108:
  %109 = icmp eq i64 %117, %62
  br i1 %109, label %110, label %115
110:
  %111 = phi ptr [ %60, %58 ], [ %66, %108 ]
  store i64 0, ptr %8, align 8
  call fastcc void @7(ptr %8, i64 %1, i64 %48, i64 0)
  %112 = load i64, ptr %8, align 8
  %113 = load i64, ptr %111, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %168, label %34
115:
  %116 = phi i64 [ 0, %61 ], [ %117, %108 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = load i64, ptr %50, align 8
  %120 = add i64 %63, %118
  %121 = add i64 %120, %119
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = zext i32 %123 to i64
  %125 = add nsw i64 %119, %64
  %126 = add nsw i64 %125, 8
  %127 = inttoptr i64 %125 to ptr
  %128 = load i32, ptr %127, align 4
  %129 = lshr i32 %128, 1
  %130 = zext nneg i32 %129 to i64
  %131 = icmp ult i32 %128, 258
  br i1 %131, label %132, label %151
132:
  %133 = insertelement <8 x i32> poison, i32 %123, i64 0
  %134 = shufflevector <8 x i32> %133, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %135
135:
  %136 = phi i64 [ %149, %148 ], [ 0, %132 ]
  %137 = shl nsw i64 %136, 2
  %138 = add nsw i64 %137, %126
  %139 = inttoptr i64 %138 to ptr
  %140 = load <8 x i32>, ptr %139, align 4
  %141 = icmp eq <8 x i32> %140, %134
  %142 = bitcast <8 x i1> %141 to i8
  %143 = icmp eq i8 %142, 0
  br i1 %143, label %148, label %144
144:
  %145 = tail call i8 @llvm.cttz.i8(i8 %142, i1 true)
  %146 = zext nneg i8 %145 to i64
  %147 = or disjoint i64 %136, %146
  br label %161
148:
  %149 = add nuw nsw i64 %136, 8
  %150 = icmp samesign ult i64 %149, %130
  br i1 %150, label %135, label %161
151:
  %152 = load i64, ptr %66, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %126, i64 %130, i64 %124)
  %153 = load i64, ptr %6, align 8
  store i64 %152, ptr %66, align 8
  %154 = icmp slt i64 %153, %130
  br i1 %154, label %155, label %164
155:
  %156 = shl i64 %153, 2
  %157 = add i64 %156, %126
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = icmp eq i32 %123, %159
  br i1 %160, label %165, label %164
161:
  %162 = phi i64 [ %147, %144 ], [ %149, %148 ]
  %163 = icmp slt i64 %162, %130
  br i1 %163, label %165, label %164
164:
  br label %68
165:
  %166 = phi i64 [ %153, %155 ], [ %162, %161 ]
  %167 = icmp sgt i64 %166, -1
  br i1 %167, label %103, label %68
168:
  store i64 %10, ptr %25, align 8
  %169 = shl i64 %112, 32
  %170 = or disjoint i64 %169, %4
  store i64 %170, ptr %23, align 8
  br label %34
}
define i64 @intersection(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @15(ptr %4, i64 %0, i64 %1, i64 %2, i64 34)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @difference(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @15(ptr %4, i64 %0, i64 %1, i64 %2, i64 38)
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
  br label %117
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
  %29 = phi i64 [ 0, %14 ], [ %66, %114 ]
  %30 = icmp eq i64 %29, %23
  br i1 %30, label %117, label %65
31:
  %32 = load i64, ptr %16, align 8
  %33 = add nsw i64 %32, %25
  %34 = add i64 %33, 4
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = and i32 %72, 1
  %39 = icmp ne i32 %38, 0
  %40 = and i64 %73, 255
  %41 = icmp eq i64 %40, 10
  %42 = or i1 %39, %41
  %43 = and i32 %72, 2
  %44 = icmp eq i32 %43, 0
  %45 = select i1 %44, i64 4, i64 255
  %46 = and i64 %45, %73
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
  br label %117
56:
  %57 = and i64 %73, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %117
59:
  %60 = add nsw i64 %33, 8
  %61 = inttoptr i64 %33 to ptr
  %62 = load i32, ptr %61, align 4
  %63 = lshr i32 %62, 1
  %64 = zext nneg i32 %63 to i64
  call fastcc void @4(ptr %5, i64 %0, i64 %60, i64 %64, i64 %73)
  br label %117
65:
  %66 = add nuw nsw i64 %29, 1
  %67 = shl i64 %29, 2
  %68 = load i64, ptr %16, align 8
  %69 = add i64 %24, %67
  %70 = add i64 %69, %68
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = zext i32 %72 to i64
  %74 = add nsw i64 %68, %25
  %75 = add nsw i64 %74, 8
  %76 = inttoptr i64 %74 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = lshr i32 %77, 1
  %79 = zext nneg i32 %78 to i64
  %80 = icmp ult i32 %77, 258
  br i1 %80, label %81, label %100
81:
  %82 = insertelement <8 x i32> poison, i32 %72, i64 0
  %83 = shufflevector <8 x i32> %82, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %84
84:
  %85 = phi i64 [ %98, %97 ], [ 0, %81 ]
  %86 = shl nsw i64 %85, 2
  %87 = add nsw i64 %86, %75
  %88 = inttoptr i64 %87 to ptr
  %89 = load <8 x i32>, ptr %88, align 4
  %90 = icmp eq <8 x i32> %89, %83
  %91 = bitcast <8 x i1> %90 to i8
  %92 = icmp eq i8 %91, 0
  br i1 %92, label %97, label %93
93:
  %94 = tail call i8 @llvm.cttz.i8(i8 %91, i1 true)
  %95 = zext nneg i8 %94 to i64
  %96 = or disjoint i64 %85, %95
  br label %110
97:
  %98 = add nuw nsw i64 %85, 8
  %99 = icmp samesign ult i64 %98, %79
  br i1 %99, label %84, label %110
100:
  %101 = load i64, ptr %27, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %75, i64 %79, i64 %73)
  %102 = load i64, ptr %4, align 8
  store i64 %101, ptr %27, align 8
  %103 = icmp slt i64 %102, %79
  br i1 %103, label %104, label %113
104:
  %105 = shl i64 %102, 2
  %106 = add i64 %105, %75
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = icmp eq i32 %72, %108
  br i1 %109, label %114, label %113
110:
  %111 = phi i64 [ %96, %93 ], [ %98, %97 ]
  %112 = icmp slt i64 %111, %79
  br i1 %112, label %114, label %113
113:
  br label %31
114:
  %115 = phi i64 [ %102, %104 ], [ %111, %110 ]
  %116 = icmp slt i64 %115, 0
  br i1 %116, label %31, label %28
117:
  %118 = phi i64 [ 0, %56 ], [ 0, %9 ], [ 0, %53 ], [ 0, %59 ], [ 1, %28 ]
  ret i64 %118
}
define i64 @select(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = and i64 %1, 7
  %8 = icmp ne i64 %7, 0
  %9 = icmp eq i64 %1, 0
  %10 = or i1 %9, %8
  br i1 %10, label %11, label %16
11:
  %12 = icmp ne i64 %7, 1
  %13 = icmp eq i64 %4, 0
  %14 = select i1 %12, i1 true, i1 %13
  %15 = select i1 %14, i64 0, i64 %1
  br label %435
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = shl nsw i64 %1, 1
  %20 = load i64, ptr %18, align 8
  %21 = add nsw i64 %20, %19
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = icmp ult i32 %23, 2
  br i1 %24, label %435, label %25
25:
  %26 = shl i64 %3, 32
  %27 = or i64 %26, %1
  %28 = add nsw i64 %0, 35652096
  %29 = xor i64 %27, -7046029254386353131
  %30 = zext i64 %29 to i128
  %31 = xor i64 %2, -2960836687051489901
  %32 = zext i64 %31 to i128
  %33 = mul nuw i128 %30, %32
  %34 = lshr i128 %33, 64
  %35 = xor i128 %34, %33
  %36 = trunc i128 %35 to i64
  %37 = and i64 %36, 262128
  %38 = add nsw i64 %28, %37
  %39 = add i64 %38, 8
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %38 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = and i64 %41, 4294967295
  %45 = icmp ne i64 %43, %27
  %46 = icmp ne i64 %44, %2
  %47 = or i1 %45, %46
  %48 = lshr i64 %41, 32
  %49 = icmp eq i64 %48, 0
  %50 = or i1 %49, %47
  br i1 %50, label %51, label %435
51:
  %52 = add i64 %0, 48
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = and i64 %3, 1
  %56 = icmp ne i64 %55, 0
  %57 = and i64 %3, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %3, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %3
  %64 = select i1 %59, i64 1, i64 %63
  %65 = add nsw i64 %21, 8
  %66 = lshr i32 %23, 1
  %67 = zext nneg i32 %66 to i64
  %68 = trunc i64 %2 to i32
  %69 = insertelement <8 x i32> poison, i32 %68, i64 0
  %70 = shufflevector <8 x i32> %69, <8 x i32> poison, <8 x i32> zeroinitializer
  %71 = icmp eq i64 %3, 0
  %72 = icmp eq i64 %64, 14
  %73 = and i64 %3, 3
  %74 = icmp eq i64 %73, 0
  %75 = add i64 %0, 40
  %76 = inttoptr i64 %75 to ptr
  br label %411
77:
  %78 = add i64 %423, 4
  %79 = inttoptr i64 %78 to ptr
  %80 = load i32, ptr %79, align 4
  %81 = zext i32 %80 to i64
  %82 = icmp eq i64 %414, %81
  br i1 %82, label %111, label %83
83:
  %84 = load i64, ptr %18, align 8
  %85 = shl nuw nsw i64 %81, 1
  %86 = add nsw i64 %84, %85
  %87 = add nsw i64 %86, 8
  %88 = inttoptr i64 %86 to ptr
  %89 = load i32, ptr %88, align 4
  %90 = lshr i32 %89, 1
  %91 = zext nneg i32 %90 to i64
  br label %92
92:
  %93 = phi i64 [ 0, %83 ], [ %106, %105 ]
  %94 = shl nsw i64 %93, 2
  %95 = add nsw i64 %87, %94
  %96 = inttoptr i64 %95 to ptr
  %97 = load <8 x i32>, ptr %96, align 4
  %98 = icmp eq <8 x i32> %97, %70
  %99 = bitcast <8 x i1> %98 to i8
  %100 = icmp eq i8 %99, 0
  br i1 %100, label %105, label %101
101:
  %102 = tail call i8 @llvm.cttz.i8(i8 %99, i1 true)
  %103 = zext nneg i8 %102 to i64
  %104 = or disjoint i64 %93, %103
  br label %108
105:
  %106 = add nuw nsw i64 %93, 8
  %107 = icmp samesign ult i64 %106, %91
  br i1 %107, label %92, label %108
108:
  %109 = phi i64 [ %104, %101 ], [ %106, %105 ]
  %110 = icmp slt i64 %109, %91
  br i1 %110, label %111, label %386
111:
  %112 = phi i64 [ %414, %77 ], [ %81, %108 ]
  %113 = phi i64 [ %413, %77 ], [ %109, %108 ]
  %114 = icmp sgt i64 %113, -1
  br i1 %114, label %115, label %386
115:
  %116 = add nsw i64 %423, 8
  %117 = shl i64 %113, 2
  %118 = add i64 %116, %117
  %119 = inttoptr i64 %118 to ptr
  %120 = load i32, ptr %119, align 4
  %121 = zext i32 %120 to i64
  %122 = icmp eq i32 %120, 0
  %123 = select i1 %122, i1 true, i1 %71
  br i1 %123, label %386, label %124
124:
  %125 = and i64 %121, 1
  %126 = icmp ne i64 %125, 0
  %127 = and i64 %121, 255
  %128 = icmp eq i64 %127, 10
  %129 = or i1 %126, %128
  %130 = and i64 %121, 2
  %131 = icmp eq i64 %130, 0
  %132 = select i1 %131, i64 4, i64 255
  %133 = and i64 %132, %121
  %134 = select i1 %129, i64 1, i64 %133
  %135 = icmp eq i64 %134, %64
  %136 = icmp eq i64 %134, 14
  %137 = or i1 %135, %136
  %138 = or i1 %72, %137
  br i1 %138, label %139, label %386
139:
  br i1 %74, label %140, label %395
140:
  %141 = load i64, ptr %76, align 8
  store i64 0, ptr %76, align 8
  %142 = icmp eq i64 %3, %121
  br i1 %142, label %143, label %144
143:
  store i64 %141, ptr %76, align 8
  br label %395
144:
  %145 = phi i64 [ %314, %347 ], [ 0, %140 ]
  %146 = phi i64 [ %351, %347 ], [ %121, %140 ]
  %147 = phi i64 [ %350, %347 ], [ %3, %140 ]
  %148 = and i64 %146, 1
  %149 = and i64 %148, %147
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %151, label %383
151:
  %152 = icmp ne i64 %148, 0
  %153 = and i64 %146, 255
  %154 = icmp eq i64 %153, 10
  %155 = or i1 %152, %154
  %156 = and i64 %146, 2
  %157 = icmp eq i64 %156, 0
  %158 = select i1 %157, i64 4, i64 255
  %159 = and i64 %158, %146
  %160 = select i1 %155, i64 1, i64 %159
  %161 = and i64 %147, 1
  %162 = icmp ne i64 %161, 0
  %163 = and i64 %147, 255
  %164 = icmp eq i64 %163, 10
  %165 = or i1 %162, %164
  %166 = and i64 %147, 2
  %167 = icmp eq i64 %166, 0
  %168 = select i1 %167, i64 4, i64 255
  %169 = and i64 %168, %147
  %170 = select i1 %165, i64 1, i64 %169
  %171 = icmp ne i64 %160, %170
  %172 = icmp eq i64 %160, 1
  %173 = or i1 %172, %171
  br i1 %173, label %174, label %191
174:
  %175 = icmp eq i64 %160, %170
  %176 = icmp eq i64 %160, 14
  %177 = or i1 %176, %175
  %178 = icmp eq i64 %170, 14
  %179 = or i1 %178, %177
  br i1 %179, label %181, label %180
180:
  store i64 1, ptr %76, align 8
  br label %181
181:
  %182 = phi i64 [ %145, %174 ], [ 1, %180 ]
  br i1 %172, label %188, label %183
183:
  %184 = icmp samesign ult i64 %160, 7
  br i1 %184, label %185, label %188
185:
  %186 = getelementptr inbounds nuw i64, ptr @1, i64 %160
  %187 = load i64, ptr %186, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %185 ], [ 2, %181 ], [ 0, %183 ]
  %190 = icmp samesign ult i64 %170, 7
  br i1 %190, label %352, label %355
191:
  br i1 %157, label %192, label %383
192:
  %193 = phi i64 [ %182, %355 ], [ %145, %191 ]
  %194 = icmp eq i64 %160, 4
  %195 = load i64, ptr %18, align 8
  %196 = shl nuw nsw i64 %146, 1
  br i1 %194, label %199, label %197
197:
  %198 = shl nsw i64 %147, 1
  br label %311
199:
  %200 = add i64 %195, 4
  %201 = add i64 %200, %196
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = shl nsw i64 %147, 1
  %205 = add i64 %200, %204
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = icmp eq i32 %203, %207
  br i1 %208, label %311, label %209
209:
  %210 = add nsw i64 %195, %196
  %211 = add i64 %210, 4
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = zext i32 %213 to i64
  %215 = shl nuw nsw i64 %214, 1
  %216 = add nsw i64 %215, %195
  %217 = add i64 %216, 4
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = add nsw i64 %195, %204
  %221 = add i64 %220, 4
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = zext i32 %223 to i64
  %225 = shl nuw nsw i64 %224, 1
  %226 = add nsw i64 %225, %195
  %227 = add i64 %226, 4
  %228 = inttoptr i64 %227 to ptr
  %229 = load i32, ptr %228, align 4
  %230 = icmp eq i32 %229, 6
  %231 = icmp eq i32 %219, 6
  %232 = and i1 %231, %230
  br i1 %232, label %311, label %233
233:
  %234 = inttoptr i64 %226 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = icmp ult i32 %235, 2
  br i1 %236, label %271, label %237
237:
  %238 = and i64 %146, 5
  %239 = icmp eq i64 %238, 4
  br i1 %239, label %240, label %254
240:
  %241 = inttoptr i64 %210 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = and i32 %242, 1
  %244 = icmp eq i32 %243, 0
  br i1 %244, label %254, label %245
245:
  %246 = xor i32 %242, %235
  %247 = icmp ult i32 %246, 2
  br i1 %247, label %248, label %271
248:
  %249 = add nsw i64 %226, 8
  %250 = inttoptr i64 %249 to ptr
  %251 = load i32, ptr %250, align 4
  %252 = and i32 %251, 1
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %309, label %271
254:
  %255 = add nsw i64 %216, 8
  %256 = inttoptr i64 %255 to ptr
  %257 = load i32, ptr %256, align 4
  %258 = zext i32 %257 to i64
  %259 = and i32 %257, 1
  %260 = icmp ne i32 %259, 0
  %261 = and i64 %258, 255
  %262 = icmp eq i64 %261, 10
  %263 = or i1 %260, %262
  br i1 %263, label %271, label %264
264:
  %265 = and i32 %257, 2
  %266 = icmp eq i32 %265, 0
  %267 = select i1 %266, i64 4, i64 254
  %268 = and i64 %267, %258
  %269 = icmp ne i64 %268, 6
  %270 = or i1 %230, %269
  br i1 %270, label %271, label %309
271:
  %272 = inttoptr i64 %216 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp ult i32 %273, 2
  br i1 %274, label %311, label %275
275:
  %276 = and i64 %147, 7
  %277 = icmp eq i64 %276, 4
  br i1 %277, label %278, label %292
278:
  %279 = inttoptr i64 %220 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = and i32 %280, 1
  %282 = icmp eq i32 %281, 0
  br i1 %282, label %292, label %283
283:
  %284 = xor i32 %280, %273
  %285 = icmp ult i32 %284, 2
  br i1 %285, label %286, label %311
286:
  %287 = add nsw i64 %216, 8
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = and i32 %289, 1
  %291 = icmp eq i32 %290, 0
  br i1 %291, label %309, label %311
292:
  %293 = add nsw i64 %226, 8
  %294 = inttoptr i64 %293 to ptr
  %295 = load i32, ptr %294, align 4
  %296 = zext i32 %295 to i64
  %297 = and i32 %295, 1
  %298 = icmp ne i32 %297, 0
  %299 = and i64 %296, 255
  %300 = icmp eq i64 %299, 10
  %301 = or i1 %298, %300
  br i1 %301, label %311, label %302
302:
  %303 = and i32 %295, 2
  %304 = icmp eq i32 %303, 0
  %305 = select i1 %304, i64 4, i64 254
  %306 = and i64 %305, %296
  %307 = icmp eq i64 %306, 6
  br i1 %307, label %308, label %311
308:
  br i1 %231, label %311, label %309
309:
  store i64 1, ptr %76, align 8
  %310 = load i64, ptr %18, align 8
  br label %311
311:
  %312 = phi i64 [ %198, %197 ], [ %204, %292 ], [ %204, %302 ], [ %204, %271 ], [ %204, %283 ], [ %204, %209 ], [ %204, %308 ], [ %204, %309 ], [ %204, %199 ], [ %204, %286 ]
  %313 = phi i64 [ %195, %197 ], [ %195, %292 ], [ %195, %302 ], [ %195, %271 ], [ %195, %283 ], [ %195, %209 ], [ %195, %308 ], [ %310, %309 ], [ %195, %199 ], [ %195, %286 ]
  %314 = phi i64 [ %193, %197 ], [ %193, %292 ], [ %193, %302 ], [ %193, %271 ], [ %193, %283 ], [ %193, %209 ], [ %193, %308 ], [ 1, %309 ], [ %193, %199 ], [ %193, %286 ]
  %315 = phi i1 [ false, %197 ], [ true, %292 ], [ true, %302 ], [ true, %271 ], [ true, %283 ], [ true, %209 ], [ true, %308 ], [ true, %309 ], [ false, %199 ], [ true, %286 ]
  %316 = add nsw i64 %313, %196
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = lshr i32 %318, 1
  %320 = zext nneg i32 %319 to i64
  %321 = add nsw i64 %313, %312
  %322 = inttoptr i64 %321 to ptr
  %323 = load i32, ptr %322, align 4
  %324 = lshr i32 %323, 1
  %325 = icmp eq i32 %319, %324
  br i1 %325, label %326, label %383
326:
  br i1 %315, label %327, label %335
327:
  %328 = add i64 %316, 4
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = add i64 %321, 4
  %332 = inttoptr i64 %331 to ptr
  %333 = load i32, ptr %332, align 4
  %334 = icmp eq i32 %330, %333
  br i1 %334, label %383, label %347
335:
  %336 = add nsw i64 %316, 8
  %337 = add nsw i64 %321, 8
  br label %361
338:
  %339 = shl i64 %381, 2
  %340 = add i64 %339, %336
  %341 = inttoptr i64 %340 to ptr
  %342 = load i32, ptr %341, align 4
  %343 = add i64 %339, %337
  %344 = inttoptr i64 %343 to ptr
  %345 = load i32, ptr %344, align 4
  %346 = icmp eq i32 %342, %345
  br i1 %346, label %383, label %347
347:
  %348 = phi i32 [ %342, %338 ], [ %330, %327 ]
  %349 = phi i32 [ %345, %338 ], [ %333, %327 ]
  %350 = zext i32 %349 to i64
  %351 = zext i32 %348 to i64
  br label %144
352:
  %353 = getelementptr inbounds nuw i64, ptr @2, i64 %170
  %354 = load i64, ptr %353, align 8
  br label %355
355:
  %356 = phi i64 [ 0, %188 ], [ %354, %352 ]
  %357 = icmp eq i64 %189, %356
  %358 = xor i1 %172, true
  %359 = and i1 %357, %358
  %360 = and i1 %157, %359
  br i1 %360, label %192, label %383
361:
  %362 = phi i64 [ 0, %335 ], [ %378, %377 ]
  %363 = shl nsw i64 %362, 2
  %364 = add nsw i64 %363, %336
  %365 = add nsw i64 %363, %337
  %366 = inttoptr i64 %364 to ptr
  %367 = load <8 x i32>, ptr %366, align 4
  %368 = inttoptr i64 %365 to ptr
  %369 = load <8 x i32>, ptr %368, align 4
  %370 = icmp ne <8 x i32> %367, %369
  %371 = bitcast <8 x i1> %370 to i8
  %372 = icmp eq i8 %371, 0
  br i1 %372, label %377, label %373
373:
  %374 = tail call i8 @llvm.cttz.i8(i8 %371, i1 true)
  %375 = zext nneg i8 %374 to i64
  %376 = or disjoint i64 %362, %375
  br label %380
377:
  %378 = add nuw nsw i64 %362, 8
  %379 = icmp samesign ult i64 %378, %320
  br i1 %379, label %361, label %380
380:
  %381 = phi i64 [ %376, %373 ], [ %378, %377 ]
  %382 = icmp slt i64 %381, %320
  br i1 %382, label %338, label %383
383:
  %384 = phi i64 [ %182, %355 ], [ %314, %338 ], [ %314, %380 ], [ %314, %311 ], [ %145, %191 ], [ %145, %144 ], [ %314, %327 ]
  %385 = icmp eq i64 %384, 0
  store i64 %141, ptr %76, align 8
  br i1 %385, label %395, label %388
386:
  %387 = load i64, ptr %76, align 8
  br label %388
388:
  %389 = phi i64 [ %387, %386 ], [ %141, %383 ]
  %390 = or disjoint i64 %1, 1
  %391 = icmp eq i64 %389, 0
  br i1 %391, label %392, label %435
392:
  store i64 %27, ptr %42, align 8
  %393 = shl i64 %390, 32
  %394 = or i64 %393, %2
  store i64 %394, ptr %40, align 8
  br label %435
395:
  %396 = shl i64 %412, 2
  %397 = add i64 %396, %54
  %398 = inttoptr i64 %397 to ptr
  store i32 %420, ptr %398, align 4
  %399 = icmp eq i64 %3, %121
  %400 = zext i1 %399 to i64
  %401 = add nuw nsw i64 %412, %400
  %402 = icmp eq i64 %416, %67
  br i1 %402, label %403, label %411
403:
  %404 = icmp eq i64 %401, %67
  br i1 %404, label %405, label %426
405:
  %406 = load i64, ptr %76, align 8
  %407 = icmp eq i64 %406, 0
  br i1 %407, label %408, label %435
408:
  store i64 %27, ptr %42, align 8
  %409 = shl i64 %1, 32
  %410 = or i64 %2, %409
  store i64 %410, ptr %40, align 8
  br label %435
411:
  %412 = phi i64 [ 0, %51 ], [ %401, %395 ]
  %413 = phi i64 [ -1, %51 ], [ %113, %395 ]
  %414 = phi i64 [ 0, %51 ], [ %112, %395 ]
  %415 = phi i64 [ 0, %51 ], [ %416, %395 ]
  %416 = add nuw nsw i64 %415, 1
  %417 = shl i64 %415, 2
  %418 = add i64 %65, %417
  %419 = inttoptr i64 %418 to ptr
  %420 = load i32, ptr %419, align 4
  %421 = zext i32 %420 to i64
  %422 = shl nuw nsw i64 %421, 1
  %423 = add nsw i64 %422, %20
  %424 = and i64 %421, 7
  %425 = icmp eq i64 %424, 4
  br i1 %425, label %77, label %386
426:
  %427 = shl nsw i64 %401, 2
  %428 = add nsw i64 %427, %54
  store i64 %428, ptr %53, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %0, i64 %54, i64 0)
  %429 = load i64, ptr %6, align 8
  %430 = load i64, ptr %76, align 8
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %432, label %435
432:
  store i64 %27, ptr %42, align 8
  %433 = shl i64 %429, 32
  %434 = or i64 %433, %2
  store i64 %434, ptr %40, align 8
  br label %435
435:
  %436 = phi i64 [ %1, %408 ], [ %390, %392 ], [ %48, %25 ], [ %1, %16 ], [ %15, %11 ], [ %390, %388 ], [ %1, %405 ], [ %429, %426 ], [ %429, %432 ]
  ret i64 %436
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
  call fastcc void @8(ptr %3, i64 %0, i64 %14, i64 0)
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
define internal fastcc void @16(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @7(ptr %5, i64 %1, i64 %27, i64 0)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %52, i64 0)
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %0, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %65, label %68
61:
  %62 = phi i64 [ 0, %48 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  call fastcc void @16(ptr %3, i64 %0, i64 %1, i64 %62)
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
  call fastcc void @7(ptr %5, i64 %0, i64 %30, i64 0)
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
  call fastcc void @16(ptr %4, i64 %0, i64 %2, i64 %32)
  br label %46
62:
  %63 = phi i64 [ %47, %46 ], [ 0, %41 ], [ 0, %20 ]
  ret i64 %63
}
define internal fastcc void @17(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @7(ptr %6, i64 %1, i64 %51, i64 0)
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
  call fastcc void @7(ptr %5, i64 %1, i64 %78, i64 %3)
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
  call fastcc void @17(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @17(ptr %4, i64 %0, i64 %40, i64 %1)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %13 = load i64, ptr %4, align 8
  br label %14
14:
  %15 = phi i64 [ 0, %9 ], [ %13, %12 ]
  ret i64 %15
}
define internal fastcc void @18(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2) nounwind {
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
  call fastcc void @12(ptr %5, i64 %1, i64 3, i64 %12)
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
  call fastcc void @7(ptr %4, i64 %1, i64 %2, i64 %19)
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
  call fastcc void @12(ptr %4, i64 %0, i64 3, i64 %11)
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
  call fastcc void @7(ptr %3, i64 %0, i64 %1, i64 %18)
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
  call fastcc void @12(ptr %5, i64 %0, i64 3, i64 5)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %32, i64 %45)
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
  call fastcc void @7(ptr %5, i64 %0, i64 %47, i64 %84)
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
  call fastcc void @7(ptr %5, i64 %0, i64 %32, i64 0)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %32, i64 %36)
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
  call fastcc void @14(ptr %6, i64 %0, i64 %51, i64 %57)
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
  call fastcc void @4(ptr %4, i64 %0, i64 %85, i64 %89, i64 %111)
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
  %129 = phi i64 [ %66, %124 ], [ %121, %120 ]
  %130 = phi i64 [ %127, %124 ], [ %112, %120 ]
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
  call fastcc void @3(ptr %5, i64 %0, i64 %58, i64 %201)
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
  call fastcc void @7(ptr %7, i64 %0, i64 %66, i64 %58)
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
  call fastcc void @8(ptr %3, i64 %0, i64 %14, i64 0)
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
  call fastcc void @12(ptr %5, i64 %0, i64 3, i64 %66)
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
  call fastcc void @7(ptr %4, i64 %0, i64 %50, i64 %73)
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
  br i1 %27, label %28, label %370
28:
  %29 = and i64 %1, 255
  %30 = icmp eq i64 %29, 6
  %31 = and i64 %2, 255
  %32 = icmp eq i64 %31, 6
  %33 = and i1 %30, %32
  br i1 %33, label %34, label %262
34:
  %35 = add i64 %0, 48
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 40
  %41 = inttoptr i64 %40 to ptr
  br label %243
42:
  %43 = load i64, ptr %41, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %41, align 8
  br label %242
45:
  %46 = load i64, ptr %36, align 8
  %47 = add nuw nsw i64 %260, 7
  %48 = lshr i64 %47, 3
  %49 = icmp eq i64 %48, 0
  br i1 %49, label %50, label %53
50:
  %51 = shl nuw nsw i64 %260, 2
  %52 = add nsw i64 %46, %51
  store i64 %52, ptr %36, align 8
  br label %242
53:
  %54 = phi i64 [ %56, %53 ], [ %48, %45 ]
  %55 = phi i64 [ %57, %53 ], [ 0, %45 ]
  %56 = add nsw i64 %54, -1
  %57 = add nuw nsw i64 %55, 8
  %58 = shl nsw i64 %55, 2
  %59 = add nsw i64 %256, %58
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
  br i1 %77, label %78, label %370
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
  %156 = phi i64 [ %136, %129 ], [ %238, %234 ]
  %157 = phi i64 [ %140, %129 ], [ %237, %234 ]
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
  br i1 %206, label %239, label %207
207:
  %208 = add i64 %205, 36
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = icmp eq i64 %75, %211
  %213 = add nsw i64 %205, 40
  br i1 %212, label %214, label %234
214:
  %215 = phi i64 [ %232, %231 ], [ 0, %207 ]
  %216 = shl nsw i64 %215, 2
  %217 = add nsw i64 %213, %216
  %218 = add nsw i64 %216, %37
  %219 = inttoptr i64 %217 to ptr
  %220 = load <8 x i32>, ptr %219, align 4
  %221 = inttoptr i64 %218 to ptr
  %222 = load <8 x i32>, ptr %221, align 4
  %223 = icmp ne <8 x i32> %220, %222
  %224 = bitcast <8 x i1> %223 to i8
  %225 = icmp eq i8 %224, 0
  br i1 %225, label %231, label %226
226:
  %227 = tail call i8 @llvm.cttz.i8(i8 %224, i1 true)
  %228 = zext nneg i8 %227 to i64
  %229 = or disjoint i64 %215, %228
  %230 = icmp slt i64 %229, %75
  br i1 %230, label %234, label %309
231:
  %232 = add nuw nsw i64 %215, 8
  %233 = icmp slt i64 %232, %75
  br i1 %233, label %214, label %309
234:
  %235 = shl nuw nsw i64 %156, 3
  %236 = and i64 %235, 24
  %237 = add nsw i64 %205, %236
  %238 = lshr i64 %156, 2
  br label %155
239:
  %240 = load i64, ptr %41, align 8
  %241 = or i64 %240, 1
  store i64 %241, ptr %41, align 8
  br label %370
242:
  br i1 %244, label %243, label %65
243:
  %244 = phi i1 [ true, %34 ], [ false, %242 ]
  %245 = phi i64 [ %1, %34 ], [ %2, %242 ]
  %246 = ashr i64 %245, 8
  %247 = xor i64 %246, -1
  %248 = shl nsw i64 %247, 3
  %249 = load i64, ptr %39, align 8
  %250 = add i64 %249, 208
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add i64 %252, %248
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 8
  %256 = add nsw i64 %255, 40
  %257 = add i64 %255, 36
  %258 = inttoptr i64 %257 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = zext i32 %259 to i64
  %261 = icmp ugt i32 %259, 16777216
  br i1 %261, label %42, label %45
262:
  %263 = and i64 %1, 7
  %264 = icmp eq i64 %263, 4
  br i1 %264, label %265, label %285
265:
  %266 = add i64 %0, 32
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = shl nsw i64 %1, 1
  %270 = add nsw i64 %268, %269
  %271 = inttoptr i64 %270 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = and i32 %272, 1
  %274 = icmp ne i32 %273, 0
  %275 = and i64 %2, 7
  %276 = icmp eq i64 %275, 4
  %277 = and i1 %276, %274
  br i1 %277, label %278, label %285
278:
  %279 = shl nsw i64 %2, 1
  %280 = add nsw i64 %268, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = and i32 %282, 1
  %284 = icmp eq i32 %283, 0
  br i1 %284, label %285, label %290
285:
  %286 = add i64 %0, 40
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = or i64 %288, 1
  store i64 %289, ptr %287, align 8
  br label %370
290:
  %291 = lshr i32 %272, 1
  %292 = lshr i32 %282, 1
  %293 = add nuw i32 %292, %291
  %294 = icmp ugt i32 %293, 16777216
  br i1 %294, label %295, label %300
295:
  %296 = add i64 %0, 40
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = or i64 %298, 1
  store i64 %299, ptr %297, align 8
  br label %370
300:
  %301 = add i64 %0, 48
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = add nsw i64 %270, 8
  %305 = zext nneg i32 %291 to i64
  %306 = add nuw nsw i64 %305, 7
  %307 = lshr i64 %306, 3
  %308 = icmp eq i64 %307, 0
  br i1 %308, label %321, label %334
309:
  %310 = add i64 %205, 32
  %311 = inttoptr i64 %310 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = zext i32 %312 to i64
  %314 = shl nuw nsw i64 %313, 8
  %315 = or disjoint i64 %314, 6
  %316 = load i64, ptr %41, align 8
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %318, label %370
318:
  store i64 %6, ptr %19, align 8
  %319 = shl i64 %315, 32
  %320 = or disjoint i64 %319, 46
  store i64 %320, ptr %17, align 8
  br label %370
321:
  %322 = shl nuw nsw i64 %305, 2
  %323 = add nsw i64 %303, %322
  store i64 %323, ptr %302, align 8
  %324 = load i64, ptr %267, align 8
  %325 = add nsw i64 %324, %279
  %326 = add nsw i64 %325, 8
  %327 = inttoptr i64 %325 to ptr
  %328 = load i32, ptr %327, align 4
  %329 = lshr i32 %328, 1
  %330 = zext nneg i32 %329 to i64
  %331 = add nuw nsw i64 %330, 7
  %332 = lshr i64 %331, 3
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %346, label %355
334:
  %335 = phi i64 [ %337, %334 ], [ %307, %300 ]
  %336 = phi i64 [ %338, %334 ], [ 0, %300 ]
  %337 = add nsw i64 %335, -1
  %338 = add nuw nsw i64 %336, 8
  %339 = shl nsw i64 %336, 2
  %340 = add nsw i64 %304, %339
  %341 = add nsw i64 %339, %303
  %342 = inttoptr i64 %340 to ptr
  %343 = load <8 x i32>, ptr %342, align 4
  %344 = inttoptr i64 %341 to ptr
  store <8 x i32> %343, ptr %344, align 4
  %345 = icmp samesign ugt i64 %335, 1
  br i1 %345, label %334, label %321
346:
  %347 = add nuw nsw i64 %330, %305
  %348 = shl nuw nsw i64 %347, 2
  %349 = add i64 %348, %303
  store i64 %349, ptr %302, align 8
  call fastcc void @18(ptr %4, i64 %0, i64 %303)
  %350 = load i64, ptr %4, align 8
  %351 = add i64 %0, 40
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %367, label %370
355:
  %356 = phi i64 [ %359, %355 ], [ 0, %321 ]
  %357 = phi i64 [ %358, %355 ], [ %332, %321 ]
  %358 = add nsw i64 %357, -1
  %359 = add nuw nsw i64 %356, 8
  %360 = shl nsw i64 %356, 2
  %361 = add nsw i64 %326, %360
  %362 = add nsw i64 %360, %323
  %363 = inttoptr i64 %361 to ptr
  %364 = load <8 x i32>, ptr %363, align 4
  %365 = inttoptr i64 %362 to ptr
  store <8 x i32> %364, ptr %365, align 4
  %366 = icmp samesign ugt i64 %357, 1
  br i1 %366, label %355, label %346
367:
  store i64 %6, ptr %19, align 8
  %368 = shl i64 %350, 32
  %369 = or disjoint i64 %368, 46
  store i64 %369, ptr %17, align 8
  br label %370
370:
  %371 = phi i64 [ 0, %72 ], [ 0, %295 ], [ 0, %285 ], [ %25, %3 ], [ %315, %318 ], [ %315, %309 ], [ 0, %239 ], [ %350, %346 ], [ %350, %367 ]
  ret i64 %371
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
  br i1 %12, label %13, label %262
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
  br label %375
48:
  %49 = sub nsw i64 %17, %15
  %50 = add nuw nsw i64 %49, 8
  %51 = lshr i64 %50, 3
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %245, label %53
53:
  %54 = shl nuw nsw i64 %15, 2
  %55 = add nuw nsw i64 %54, 36
  %56 = add i64 %55, %29
  br label %250
57:
  %58 = phi i64 [ %248, %245 ], [ %32, %13 ]
  %59 = phi i64 [ %249, %245 ], [ %20, %13 ]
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
  br i1 %73, label %74, label %375
74:
  %75 = load i64, ptr %19, align 8
  %76 = add i64 %75, 208
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %69, 32
  %80 = xor i64 %79, -7046029254386353131
  %81 = icmp sgt i64 %69, 3
  br i1 %81, label %82, label %105
82:
  %83 = add i64 %32, 8
  %84 = add nsw i64 %69, -8
  br label %85
85:
  %86 = phi i64 [ %102, %85 ], [ %80, %82 ]
  %87 = phi i64 [ %103, %85 ], [ 0, %82 ]
  %88 = shl i64 %87, 2
  %89 = add i64 %88, %32
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 4
  %92 = xor i64 %91, -6884282663029611473
  %93 = add i64 %83, %88
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 4
  %96 = xor i64 %95, %86
  %97 = zext i64 %92 to i128
  %98 = zext i64 %96 to i128
  %99 = mul nuw i128 %98, %97
  %100 = lshr i128 %99, 64
  %101 = xor i128 %100, %99
  %102 = trunc i128 %101 to i64
  %103 = add nuw nsw i64 %87, 4
  %104 = icmp sgt i64 %87, %84
  br i1 %104, label %105, label %85
105:
  %106 = phi i64 [ %80, %74 ], [ %102, %85 ]
  %107 = phi i64 [ 0, %74 ], [ %103, %85 ]
  %108 = icmp slt i64 %107, %69
  br i1 %108, label %109, label %125
109:
  %110 = phi i64 [ %122, %109 ], [ %106, %105 ]
  %111 = phi i64 [ %123, %109 ], [ %107, %105 ]
  %112 = shl i64 %111, 2
  %113 = add i64 %112, %32
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = xor i64 %110, %116
  %118 = zext i64 %117 to i128
  %119 = mul nuw i128 %118, 15485907386658061715
  %120 = lshr i128 %119, 64
  %121 = xor i128 %120, %119
  %122 = trunc i128 %121 to i64
  %123 = add nuw nsw i64 %111, 1
  %124 = icmp eq i64 %123, %69
  br i1 %124, label %125, label %109
125:
  %126 = phi i64 [ %106, %105 ], [ %122, %109 ]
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
  %152 = phi i64 [ %132, %125 ], [ %234, %230 ]
  %153 = phi i64 [ %136, %125 ], [ %233, %230 ]
  %154 = inttoptr i64 %153 to ptr
  %155 = load atomic i64, ptr %154 acquire, align 8
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %157, label %200
157:
  %158 = cmpxchg ptr %138, i64 0, i64 1 acq_rel acquire, align 8
  %159 = extractvalue { i64, i1 } %158, 1
  br i1 %159, label %163, label %160
160:
  %161 = cmpxchg ptr %138, i64 0, i64 1 acq_rel acquire, align 8
  %162 = extractvalue { i64, i1 } %161, 1
  br i1 %162, label %163, label %160
163:
  %164 = load i64, ptr %140, align 8
  %165 = load i64, ptr %141, align 8
  %166 = add nsw i64 %164, %144
  %167 = load i64, ptr %146, align 8
  %168 = icmp sgt i64 %166, %167
  br i1 %168, label %189, label %169
169:
  %170 = load i64, ptr %148, align 8
  %171 = icmp slt i64 %165, %170
  br i1 %171, label %172, label %189
172:
  %173 = load i64, ptr %154, align 8
  %174 = icmp eq i64 %173, 0
  br i1 %174, label %175, label %189
175:
  %176 = trunc i64 %165 to i32
  %177 = add i64 %164, 32
  %178 = inttoptr i64 %177 to ptr
  store i32 %176, ptr %178, align 4
  %179 = add i64 %164, 36
  %180 = inttoptr i64 %179 to ptr
  store i32 %149, ptr %180, align 4
  br i1 %150, label %183, label %181
181:
  %182 = add i64 %164, 40
  br label %190
183:
  %184 = xor i64 %165, -1
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %78
  %187 = inttoptr i64 %186 to ptr
  store i64 %164, ptr %187, align 8
  store i64 %166, ptr %140, align 8
  %188 = add nsw i64 %165, 1
  store atomic i64 %188, ptr %141 release, align 8
  store atomic i64 %164, ptr %154 release, align 8
  br label %189
189:
  store atomic i64 0, ptr %138 release, align 8
  br label %200
190:
  %191 = phi i64 [ 0, %181 ], [ %192, %190 ]
  %192 = add nuw nsw i64 %191, 1
  %193 = shl i64 %191, 2
  %194 = add i64 %193, %32
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = add i64 %182, %193
  %198 = inttoptr i64 %197 to ptr
  store i32 %196, ptr %198, align 4
  %199 = icmp eq i64 %69, %192
  br i1 %199, label %183, label %190
200:
  %201 = load atomic i64, ptr %154 acquire, align 8
  %202 = icmp eq i64 %201, 0
  br i1 %202, label %242, label %203
203:
  %204 = add i64 %201, 36
  %205 = inttoptr i64 %204 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = zext i32 %206 to i64
  %208 = icmp eq i64 %69, %207
  %209 = add nsw i64 %201, 40
  br i1 %208, label %210, label %230
210:
  %211 = phi i64 [ %228, %227 ], [ 0, %203 ]
  %212 = shl nsw i64 %211, 2
  %213 = add nsw i64 %209, %212
  %214 = add nsw i64 %212, %32
  %215 = inttoptr i64 %213 to ptr
  %216 = load <8 x i32>, ptr %215, align 4
  %217 = inttoptr i64 %214 to ptr
  %218 = load <8 x i32>, ptr %217, align 4
  %219 = icmp ne <8 x i32> %216, %218
  %220 = bitcast <8 x i1> %219 to i8
  %221 = icmp eq i8 %220, 0
  br i1 %221, label %227, label %222
222:
  %223 = tail call i8 @llvm.cttz.i8(i8 %220, i1 true)
  %224 = zext nneg i8 %223 to i64
  %225 = or disjoint i64 %211, %224
  %226 = icmp slt i64 %225, %69
  br i1 %226, label %230, label %235
227:
  %228 = add nuw nsw i64 %211, 8
  %229 = icmp slt i64 %228, %69
  br i1 %229, label %210, label %235
230:
  %231 = shl nuw nsw i64 %152, 3
  %232 = and i64 %231, 24
  %233 = add nsw i64 %201, %232
  %234 = lshr i64 %152, 2
  br label %151
235:
  %236 = add i64 %201, 32
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = zext i32 %238 to i64
  %240 = shl nuw nsw i64 %239, 8
  %241 = or disjoint i64 %240, 6
  br label %375
242:
  %243 = load i64, ptr %71, align 8
  %244 = or i64 %243, 1
  store i64 %244, ptr %71, align 8
  br label %375
245:
  %246 = shl nsw i64 %49, 2
  %247 = add nsw i64 %246, 4
  %248 = add nsw i64 %247, %32
  store i64 %248, ptr %31, align 8
  %249 = load i64, ptr %19, align 8
  br label %57
250:
  %251 = phi i64 [ %51, %53 ], [ %253, %250 ]
  %252 = phi i64 [ 0, %53 ], [ %254, %250 ]
  %253 = add nsw i64 %251, -1
  %254 = add nuw i64 %252, 8
  %255 = shl nsw i64 %252, 2
  %256 = add nsw i64 %56, %255
  %257 = add nsw i64 %255, %32
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  store <8 x i32> %259, ptr %260, align 4
  %261 = icmp samesign ugt i64 %251, 1
  br i1 %261, label %250, label %245
262:
  %263 = and i64 %1, 7
  %264 = icmp eq i64 %263, 4
  %265 = select i1 %9, i1 %264, i1 false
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
  call fastcc void @12(ptr %6, i64 %0, i64 3, i64 %337)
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
  call fastcc void @7(ptr %5, i64 %0, i64 %315, i64 %344)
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
  %376 = phi i64 [ %294, %271 ], [ 0, %321 ], [ 0, %307 ], [ 0, %266 ], [ %347, %372 ], [ %347, %346 ], [ 0, %43 ], [ 0, %66 ], [ %241, %235 ], [ 0, %242 ]
  ret i64 %376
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
  br label %315
31:
  %32 = lshr i32 %13, 1
  %33 = zext nneg i32 %32 to i64
  %34 = lshr i32 %23, 1
  %35 = icmp samesign ugt i32 %32, %34
  br i1 %35, label %315, label %36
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
  br i1 %60, label %61, label %315
61:
  %62 = shl i64 %59, 2
  %63 = add i64 %62, %37
  %64 = add i64 %62, %38
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = inttoptr i64 %63 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = icmp eq i32 %68, %66
  br i1 %69, label %315, label %70
70:
  %71 = add i64 %0, 40
  %72 = inttoptr i64 %71 to ptr
  br label %73
73:
  %74 = phi i64 [ %9, %70 ], [ %246, %279 ]
  %75 = phi i32 [ %68, %70 ], [ %280, %279 ]
  %76 = phi i32 [ %66, %70 ], [ %281, %279 ]
  %77 = zext i32 %76 to i64
  %78 = zext i32 %75 to i64
  %79 = and i64 %78, 1
  %80 = and i64 %79, %77
  %81 = icmp eq i64 %80, 0
  br i1 %81, label %82, label %315
82:
  %83 = icmp ne i64 %79, 0
  %84 = and i64 %78, 255
  %85 = icmp eq i64 %84, 10
  %86 = or i1 %83, %85
  %87 = and i64 %78, 2
  %88 = icmp eq i64 %87, 0
  %89 = select i1 %88, i64 4, i64 255
  %90 = and i64 %89, %78
  %91 = select i1 %86, i64 1, i64 %90
  %92 = and i64 %77, 1
  %93 = icmp ne i64 %92, 0
  %94 = and i64 %77, 255
  %95 = icmp eq i64 %94, 10
  %96 = or i1 %93, %95
  %97 = and i64 %77, 2
  %98 = icmp eq i64 %97, 0
  %99 = select i1 %98, i64 4, i64 255
  %100 = and i64 %99, %77
  %101 = select i1 %96, i64 1, i64 %100
  %102 = icmp ne i64 %91, %101
  %103 = icmp eq i64 %91, 1
  %104 = or i1 %103, %102
  br i1 %104, label %105, label %123
105:
  %106 = icmp eq i64 %91, %101
  %107 = icmp eq i64 %91, 14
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
  %116 = icmp samesign ult i64 %91, 7
  br i1 %116, label %117, label %120
117:
  %118 = getelementptr inbounds nuw i64, ptr @1, i64 %91
  %119 = load i64, ptr %118, align 8
  br label %120
120:
  %121 = phi i64 [ %119, %117 ], [ 2, %114 ], [ 0, %115 ]
  %122 = icmp samesign ult i64 %101, 7
  br i1 %122, label %282, label %285
123:
  br i1 %88, label %124, label %315
124:
  %125 = phi i64 [ %292, %291 ], [ %74, %123 ]
  %126 = icmp eq i64 %91, 4
  %127 = shl nuw nsw i64 %78, 1
  br i1 %126, label %130, label %128
128:
  %129 = shl nuw nsw i64 %77, 1
  br label %244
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
  br i1 %139, label %244, label %140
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
  br i1 %163, label %244, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %202, label %168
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
  br i1 %178, label %179, label %202
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %240, label %202
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = zext i32 %188 to i64
  %190 = and i32 %188, 1
  %191 = icmp ne i32 %190, 0
  %192 = and i64 %189, 255
  %193 = icmp eq i64 %192, 10
  %194 = or i1 %191, %193
  br i1 %194, label %202, label %195
195:
  %196 = and i32 %188, 2
  %197 = icmp eq i32 %196, 0
  %198 = select i1 %197, i64 4, i64 254
  %199 = and i64 %198, %189
  %200 = icmp ne i64 %199, 6
  %201 = or i1 %161, %200
  br i1 %201, label %202, label %240
202:
  %203 = inttoptr i64 %147 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %244, label %206
206:
  %207 = and i64 %77, 7
  %208 = icmp eq i64 %207, 4
  br i1 %208, label %209, label %223
209:
  %210 = inttoptr i64 %151 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %223, label %214
214:
  %215 = xor i32 %211, %204
  %216 = icmp ult i32 %215, 2
  br i1 %216, label %217, label %244
217:
  %218 = add nsw i64 %147, 8
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = and i32 %220, 1
  %222 = icmp eq i32 %221, 0
  br i1 %222, label %240, label %244
223:
  %224 = add nsw i64 %157, 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = and i32 %226, 1
  %229 = icmp ne i32 %228, 0
  %230 = and i64 %227, 255
  %231 = icmp eq i64 %230, 10
  %232 = or i1 %229, %231
  br i1 %232, label %244, label %233
233:
  %234 = and i32 %226, 2
  %235 = icmp eq i32 %234, 0
  %236 = select i1 %235, i64 4, i64 254
  %237 = and i64 %236, %227
  %238 = icmp ne i64 %237, 6
  %239 = or i1 %162, %238
  br i1 %239, label %244, label %240
240:
  %241 = load i64, ptr %72, align 8
  %242 = or i64 %241, 1
  store i64 %242, ptr %72, align 8
  %243 = load i64, ptr %8, align 8
  br label %244
244:
  %245 = phi i64 [ %129, %128 ], [ %135, %223 ], [ %135, %233 ], [ %135, %202 ], [ %135, %214 ], [ %135, %140 ], [ %135, %217 ], [ %135, %240 ], [ %135, %130 ]
  %246 = phi i64 [ %125, %128 ], [ %125, %223 ], [ %125, %233 ], [ %125, %202 ], [ %125, %214 ], [ %125, %140 ], [ %125, %217 ], [ %243, %240 ], [ %125, %130 ]
  %247 = phi i1 [ false, %128 ], [ true, %223 ], [ true, %233 ], [ true, %202 ], [ true, %214 ], [ true, %140 ], [ true, %217 ], [ true, %240 ], [ false, %130 ]
  %248 = add nsw i64 %246, %127
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = lshr i32 %250, 1
  %252 = zext nneg i32 %251 to i64
  %253 = add nsw i64 %246, %245
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = icmp eq i32 %251, %256
  br i1 %257, label %258, label %315
258:
  br i1 %247, label %259, label %267
259:
  %260 = add i64 %248, 4
  %261 = add i64 %253, 4
  %262 = inttoptr i64 %261 to ptr
  %263 = load i32, ptr %262, align 4
  %264 = inttoptr i64 %260 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = icmp eq i32 %265, %263
  br i1 %266, label %315, label %279
267:
  %268 = add nsw i64 %248, 8
  %269 = add nsw i64 %253, 8
  br label %293
270:
  %271 = shl i64 %313, 2
  %272 = add i64 %271, %268
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = add i64 %271, %269
  %276 = inttoptr i64 %275 to ptr
  %277 = load i32, ptr %276, align 4
  %278 = icmp eq i32 %274, %277
  br i1 %278, label %315, label %279
279:
  %280 = phi i32 [ %274, %270 ], [ %265, %259 ]
  %281 = phi i32 [ %277, %270 ], [ %263, %259 ]
  br label %73
282:
  %283 = getelementptr inbounds nuw i64, ptr @2, i64 %101
  %284 = load i64, ptr %283, align 8
  br label %285
285:
  %286 = phi i64 [ 0, %120 ], [ %284, %282 ]
  %287 = icmp eq i64 %121, %286
  %288 = xor i1 %103, true
  %289 = and i1 %287, %288
  %290 = and i1 %88, %289
  br i1 %290, label %291, label %315
291:
  %292 = load i64, ptr %8, align 8
  br label %124
293:
  %294 = phi i64 [ 0, %267 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %268
  %297 = add nsw i64 %295, %269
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
  %311 = icmp samesign ult i64 %310, %252
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %252
  br i1 %314, label %270, label %315
315:
  %316 = phi i64 [ 1, %58 ], [ 0, %26 ], [ 0, %31 ], [ 0, %61 ], [ 0, %312 ], [ 0, %285 ], [ 0, %270 ], [ 0, %244 ], [ 0, %123 ], [ 0, %73 ], [ 0, %259 ]
  ret i64 %316
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i32 @llvm.umin.i32(i32, i32)
